import { type Agent, createServer, request, type IncomingMessage, type RequestListener, type Server } from 'node:http';
import { createServer as createNetServer, type AddressInfo, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { text } from 'node:stream/consumers';
import { once } from 'node:events';
import { silentLogger, systemClock, systemRandom, type Clock } from '@tribune/platform';
import { eventually } from '../../../../dev/testkit/src/eventually';
import { GrpcServer } from '../grpc/server';
import { tunnelService } from '../grpc/tunnel-service';
import { TunnelAgent } from './tunnel-agent';
import { connectTunnel, type Tunnel } from './tunnel-client';

const ports = { clock: systemClock, random: systemRandom, logger: silentLogger };

class Servers {
  readonly grpc: GrpcServer[] = [];
  readonly http: Server[] = [];
  readonly connections: Duplex[] = [];

  async add(listener: RequestListener): Promise<string> {
    const http = createServer(listener);
    const accept = (connection: Duplex): void => {
      this.connections.push(connection);
      http.emit('connection', connection);
    };
    const grpc = new GrpcServer({ security: 'plain', address: '127.0.0.1:0' }, silentLogger);
    await grpc.add('tribune.tunnel.v1.Tunnel', tunnelService(accept)).start();
    this.grpc.push(grpc);
    this.http.push(http);
    return `127.0.0.1:${grpc.port}`;
  }

  async stop(): Promise<void> {
    for (const http of this.http) http.close();
    await Promise.all(this.grpc.map((one) => one.stop()));
  }
}

async function ask(agent: Agent, path: string, body?: Buffer): Promise<IncomingMessage> {
  const asked = request({ agent, path, method: body ? 'PUT' : 'GET' });
  asked.end(body);
  return (await once(asked, 'response'))[0] as IncomingMessage;
}

describe('a tunnel', () => {
  const servers = new Servers();
  let agent: TunnelAgent | undefined;
  let tunnel: Tunnel | undefined;
  const open = (addresses: readonly string[]): Agent => {
    tunnel = connectTunnel({ security: 'plain', servers: () => addresses, holdMs: 1_000, ...ports });
    return (agent = new TunnelAgent(tunnel));
  };
  afterEach(async () => {
    agent?.destroy();
    tunnel?.close();
    await servers.stop();
  });

  it('carries requests and large bodies both ways, one after the other on one connection', async () => {
    let connections = 0;
    const address = await servers.add(async (incoming, response) => {
      for await (const chunk of incoming) response.write(chunk);
      response.end(incoming.url);
    });
    servers.http.at(-1)!.on('connection', () => connections++);
    const http = open([address]);
    const body = Buffer.alloc(9 << 20, 'x');
    expect(await text(await ask(http, '/large', body))).toBe(`${body.toString()}/large`);
    expect(await text(await ask(http, '/small'))).toBe('/small');
    expect(connections).toBe(1);
  });

  it('uses another server when one is gone, and reports when there is none', async () => {
    const address = await servers.add((_, response) => response.end('here'));
    expect(await text(await ask(open(['127.0.0.1:1', address]), '/'))).toBe('here');
    await expect(ask(open(['127.0.0.1:1']), '/')).rejects.toMatchObject({ code: 'RPC_FAILED' });
    await expect(ask(open([]), '/')).rejects.toThrow('no server is known');
  });

  it('goes to another server when one is still starting', async () => {
    const starting = new GrpcServer({ security: 'plain', address: '127.0.0.1:0' }, silentLogger);
    const refuse = (): void => {
      throw new Error('not yet');
    };
    await starting.add('tribune.tunnel.v1.Tunnel', tunnelService(refuse)).start();
    servers.grpc.push(starting);
    const address = await servers.add((_, response) => response.end('here'));
    expect(await text(await ask(open([`127.0.0.1:${starting.port}`, address]), '/'))).toBe('here');
  });

  it('tries every server once, even if the first takes all the time to fail', async () => {
    const accepted: Socket[] = [];
    const silent = createNetServer((socket) => void accepted.push(socket)).listen(0, '127.0.0.1');
    await once(silent, 'listening');
    const address = await servers.add((_, response) => response.end('here'));
    const list = [`127.0.0.1:${(silent.address() as AddressInfo).port}`, address];
    const refused: string[] = [];
    // Time passes only for the silent server.
    let nowMs = 0;
    const expiries: (() => void)[] = [];
    const clock: Clock = {
      ...systemClock,
      monotonicMs: () => nowMs,
      setTimer(delayMs, callback) {
        if (delayMs !== 300) return systemClock.setTimer(delayMs, callback);
        expiries.push(callback);
        return { cancel: () => undefined };
      },
    };
    tunnel = connectTunnel({
      servers: () => list,
      security: 'plain',
      holdMs: 200,
      acceptMs: 300,
      refused: (server) => void refused.push(server),
      ...ports,
      clock,
    });
    agent = new TunnelAgent(tunnel);
    const answers = Promise.all(Array.from({ length: 20 }, async () => text(await ask(agent!, '/'))));
    await once(silent, 'connection');
    nowMs = 300;
    expiries[0]!();
    expect(await answers).toEqual(Array(20).fill('here'));
    // One request looks for a server that works, for all.
    expect(refused).toEqual([list[0]]);
    for (const socket of accepted) socket.destroy();
    silent.close();
  });

  it('closes a connection that is not used any more, and no other', async () => {
    const closed: string[] = [];
    let endSlow: (() => void) | undefined;
    const address = await servers.add((asked, response) => {
      asked.socket.once('close', () => closed.push(asked.url!));
      if (asked.url === '/slow') endSlow = () => response.end(asked.url);
      else response.end(asked.url);
    });
    tunnel = connectTunnel({ servers: () => [address], security: 'plain', ...ports });
    agent = new TunnelAgent(tunnel, 50);
    const slow = ask(agent, '/slow').then(text);
    await eventually(() => endSlow);
    expect(await text(await ask(agent, '/fast'))).toBe('/fast');
    await eventually(() => closed.length > 0);
    expect(closed).toEqual(['/fast']);
    endSlow!();
    expect(await slow).toBe('/slow');
  });

  it('forgets connections that the server closes', async () => {
    const address = await servers.add((_, response) => response.end('here'));
    const http = open([address]);
    await text(await ask(http, '/'));
    servers.connections.at(-1)!.destroy();
    await eventually(() => http['connections'].size === 0);
    expect(await text(await ask(http, '/'))).toBe('here');
  });

  it('tells the server when the client has gone, and does not send more than it reads', async () => {
    let sent = 0;
    let closed = (): void => undefined;
    const isClosed = new Promise<void>((resolve) => (closed = resolve));
    const address = await servers.add((_, response) => {
      const chunk = Buffer.alloc(64 << 10);
      const more = (): void => {
        while (!response.destroyed && response.write(chunk)) sent += chunk.length;
      };
      response.on('drain', more).on('close', closed);
      more();
    });
    const response = await ask(open([address]), '/endless');
    response.pause();
    await eventually(async () => {
      const before = sent;
      await new Promise((resolve) => setTimeout(resolve, 300));
      return sent === before;
    });
    expect(sent).toBeLessThan(4 << 20);
    response.destroy();
    await isClosed;
  });
});
