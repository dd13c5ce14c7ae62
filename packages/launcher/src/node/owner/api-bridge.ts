import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import { splice, type Startable } from '@tribune/platform';
import { localSocket } from '@tribune/platform/system';
import type { ApiAddress, ChannelSettings } from '@tribune/protocol';
import { connectNodeHttp } from '@tribune/protocol/node';
import { makeSocketFolder } from '../../host/temporary-folder';

/** A private socket beside the owner that leads to the HTTP API of its `catalog-api`, over the protected port between them. */
export class ApiBridge implements Startable {
  private directory = '';
  private server: Server | undefined;

  constructor(
    private readonly dataPath: string,
    private readonly target: () => ChannelSettings | undefined,
  ) {}

  get address(): ApiAddress & { readonly socketPath: string } {
    return { socketPath: localSocket(this.directory, 'http.sock') };
  }

  async start(): Promise<void> {
    this.directory = makeSocketFolder(this.dataPath);
    this.server = createServer((socket) => {
      const target = this.target();
      if (target) splice(socket, connectNodeHttp(target));
      else socket.destroy();
    });
    await once(this.server.listen(this.address.socketPath), 'listening');
  }

  async stop(): Promise<void> {
    this.server?.close();
    if (this.directory !== '') rmSync(this.directory, { recursive: true, force: true });
  }
}
