import { join } from 'node:path';
import { Child, ROOT, type ChildOptions } from './child';

export interface GossipPorts {
  readonly lanPort: number;
  readonly grpcPort: number;
  readonly adminPort: number;
}

const READY = /^.*gossip is ready.*\}$/m;
const ANY_PORT = [
  '--log-json=true',
  '--grpc-address=127.0.0.1:0',
  '--admin-address=127.0.0.1:0',
  '--lan-port=0',
  '--bind=127.0.0.1',
];

/** The program `gossip` on ports of the system's choice. It needs the bundle. */
export class GossipProcess extends Child {
  /** @param main the arguments of Node, up to the script */
  constructor(
    args: readonly string[],
    main: readonly string[] = [join(ROOT, 'dist/gossip.js')],
    options?: ChildOptions,
  ) {
    super('gossip', [...main, ...ANY_PORT, ...args], {}, [], options);
  }

  /** Returns the ports that it chose. */
  async ready(): Promise<GossipPorts> {
    await this.prints(READY);
    return JSON.parse(READY.exec(this.output)![0]) as GossipPorts;
  }
}
