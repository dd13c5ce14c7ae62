import type * as Net from 'node:net';
import { BOUNDS, Fact, type Status } from '../model';
import type { Application } from './application';
import { statusOf, type Condition, type Health } from './health';
import { INTERVAL_MS } from './http-health';

/** A port that is open while the application works. A closed one sees no probes, so the model goes by the interval. */
export class TcpHealth implements Health {
  readonly status: Fact<Status>;
  private server: Net.Server | undefined;
  private isRegistered = false;

  constructor(private readonly application: Application) {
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
    await send({ TCP: `${address}:${port}`, Interval: `${INTERVAL_MS}ms` });
    this.isRegistered = true;
    this.expect();
  }

  become(condition: Condition): void {
    const { world, port } = this.application;
    const { createServer } = world.host.require<typeof Net>('node:net');
    if (statusOf(condition) === 'critical') this.close();
    else this.server ??= createServer((socket) => socket.on('error', () => undefined).resume()).listen({ port });
    this.expect();
  }

  close(): void {
    this.server?.close();
    this.server = undefined;
  }

  private expect(): void {
    const { nowMs } = this.application.world;
    const times = { fromMs: nowMs, doneMs: this.isRegistered ? nowMs : Infinity, withinMs: INTERVAL_MS + BOUNDS.sync };
    this.status.add({ values: [this.server ? 'passing' : 'critical'], ...times });
  }
}
