import type * as Dgram from 'node:dgram';
import type { EventEmitter } from 'node:events';
import type * as Http2 from 'node:http2';
import type * as Net from 'node:net';
import type { Host } from '../host';
import { BOUNDS, Fact, type Status } from '../model';
import type { Application } from './application';
import { statusOf, type Condition, type Health } from './health';
import { INTERVAL_MS, TIMEOUT_MS } from './probed-health';

/** One kind of check that only needs an open port. */
export interface Port {
  /** A probe that gets no response delays the check's next result by this time. */
  readonly timeoutMs?: number;
  definition(target: string): object;
  open(host: Host, port: number): EventEmitter & { close(): unknown };
}

const TCP: Port = {
  definition: (target) => ({ TCP: target }),
  open: (host, port) =>
    host
      .require<typeof Net>('node:net')
      .createServer((socket) => socket.on('error', () => undefined).resume())
      .listen({ port }),
};

export const UDP: Port = {
  timeoutMs: TIMEOUT_MS,
  definition: (target) => ({ UDP: target, Timeout: `${TIMEOUT_MS}ms` }),
  open(host, port) {
    const socket = host.require<typeof Dgram>('node:dgram').createSocket('udp4');
    let probes = 0;
    // A real socket drops the probe that arrives just before it closes. Ignoring every second probe makes that case common.
    socket.on('message', (packet, from) => {
      if (probes++ % 2 === 0) socket.send(packet, from.port, from.address);
    });
    return socket.bind({ port });
  },
};

export const H2PING: Port = {
  definition: (target) => ({ H2PING: target, H2PingUseTLS: false }),
  open: (host, port) => host.require<typeof Http2>('node:http2').createServer({}).listen({ port }),
};

/** A probe whose machine has lost its power or its network leaves a connection, too. */
const CONNECTIONS_MAX = 4;

/** A port that is open while the application works. A closed one sees no probes, so the model goes by the interval. */
export class PortHealth implements Health {
  readonly status: Fact<Status>;
  private server: ReturnType<Port['open']> | undefined;
  private isRegistered = false;
  private connections = 0;

  constructor(
    private readonly application: Application,
    private readonly kind = TCP,
  ) {
    const { world, node } = application;
    this.status = new Fact<Status>(world.disturbances, 'critical', node.agent);
    this.become('works');
    application.onCrash(() => {
      this.status.add({ values: ['passing', 'critical'], fromMs: world.nowMs });
      this.expect();
    });
  }

  async register(address: string, send: (definition: object) => Promise<void>): Promise<void> {
    const { world, port } = this.application;
    this.isRegistered = false;
    this.status.add({ values: ['critical'], fromMs: world.nowMs });
    await send({ ...this.kind.definition(`${address}:${port}`), Interval: `${INTERVAL_MS}ms` });
    this.isRegistered = true;
    this.expect();
  }

  become(condition: Condition): void {
    const { world, port } = this.application;
    if (statusOf(condition) === 'critical') this.close();
    else this.server ??= this.kind.open(world.host, port).on('connection', (socket: Net.Socket) => this.count(socket));
    this.expect();
  }

  close(): void {
    this.server?.close();
    this.server = undefined;
  }

  private count(socket: Net.Socket): void {
    const { world, id } = this.application;
    socket.once('close', () => this.connections--);
    if (++this.connections > CONNECTIONS_MAX)
      world.report([`regularProbes: the probes of ${id} leave connections open`]);
  }

  private expect(): void {
    const { nowMs } = this.application.world;
    const withinMs = INTERVAL_MS + (this.kind.timeoutMs ?? 0) + BOUNDS.sync;
    const times = { fromMs: nowMs, doneMs: this.isRegistered ? nowMs : Infinity, withinMs };
    this.status.add({ values: [this.server ? 'passing' : 'critical'], ...times });
  }
}
