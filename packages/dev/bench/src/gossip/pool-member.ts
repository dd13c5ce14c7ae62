import { join } from 'node:path';
import { connectMembership, type MembershipClient } from '@tribune/protocol';
import { Child, residentMiB } from '@tribune/testkit';
import { cpuSeconds } from '../measure';

const MAIN = join(__dirname, 'gossip-agent.js');
const PORTS = /^\{.*\}$/m;
const HEAP_PROBE = ['--expose-gc', '--require', join(__dirname, 'heap-probe.js')];

interface GossipPorts {
  readonly lanPort: number;
  readonly grpcPort: number;
  readonly adminPort: number;
}

/** A gossip process in a pool, and what can be measured of it. */
export class PoolMember {
  private constructor(
    readonly name: string,
    readonly ports: GossipPorts,
    readonly membership: MembershipClient,
    private readonly child: Child,
  ) {}

  static async start(name: string, args: readonly string[]): Promise<PoolMember> {
    const child = new Child(name, [...HEAP_PROBE, MAIN, `--name=${name}`, ...args], {}, [], { hasChannel: true });
    await child.prints(PORTS);
    const ports = JSON.parse(PORTS.exec(child.output)![0]) as GossipPorts;
    const membership = connectMembership({ security: 'plain', address: `127.0.0.1:${ports.grpcPort}` });
    return new PoolMember(name, ports, membership, child);
  }

  get address(): string {
    return `127.0.0.1:${this.ports.lanPort}`;
  }

  /** Resident memory in MiB, and CPU seconds since the start. */
  cost(): { readonly residentMiB: number; readonly cpuSeconds: number } {
    return { residentMiB: residentMiB(this.child.pid), cpuSeconds: cpuSeconds(this.child.pid) };
  }

  /** Bytes in use directly after a full garbage collection. */
  heapWithoutGarbage(): Promise<number> {
    return this.child.ask('heap');
  }

  /** Sum of a metric over its labels; `label` selects one: `name="value"`. */
  async metric(name: string, label = ''): Promise<number> {
    const text = await (await fetch(`http://127.0.0.1:${this.ports.adminPort}/metrics`)).text();
    const lines = text.split('\n').filter((line) => line.startsWith(`${name}{`) && line.includes(label));
    return lines.reduce((sum, line) => sum + Number(line.slice(line.lastIndexOf(' '))), 0);
  }

  /** Longest delay of the event loop since the last call, which is high on an overloaded machine. */
  async longestStallMs(): Promise<number> {
    return 1000 * (await this.metric('tribune_event_loop_lag_seconds', 'quantile="1"'));
  }

  async statusOf(name: string): Promise<string | undefined> {
    return (await this.membership.members('lan')).find((member) => member.name === name)?.status;
  }

  async kill(): Promise<void> {
    this.membership.close();
    await this.child.stop('SIGKILL');
  }
}
