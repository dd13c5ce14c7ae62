import { setTimeout as pause } from 'node:timers/promises';
import type { AgentUnderTest } from '../agents/agent';
import { type Cluster, SECURED, startCluster } from '../agents/cluster';
import { inWorkspace } from '../agents/workspace';
import { type Clients, connect } from './clients';
import { grow } from './contents';
import { type Operation, OPERATIONS } from './operations';

/** The CPU time that one operation takes in the server and the client agent together. */
export interface Cost {
  readonly usualMs: number;
  readonly largeMs: number;
}

const LARGE = 10;
const FIRST_PORT = 26_300;
/** The agents finish the work that the new contents have caused. */
const SETTLE_MS = 10_000;
/** Work that follows the last response belongs to the operation. */
const AFTERMATH_MS = 200;
const FIRST_PASS_MS = 1_000;
const WARM_UP_MS = 300;

const SHAPE = {
  ...SECURED,
  servers: 1,
  clientAgents: 1,
  settings: { telemetry: { prometheus_retention_time: '1m', disable_hostname: true } },
};

/** Measures the named operations in a new cluster of this program, first at the usual size and then at ten times that. */
export const sweep = (program: string, names: readonly string[], seconds: number): Promise<readonly Cost[]> =>
  inWorkspace((folder) => sweepIn(folder, program, names, seconds));

async function sweepIn(folder: string, program: string, names: readonly string[], seconds: number): Promise<Cost[]> {
  const started: AgentUnderTest[] = [];
  try {
    const cluster = await startCluster(program, { folder, port: FIRST_PORT, started }, SHAPE);
    const meter = new Meter(cluster, await connect(cluster), names, seconds);
    const usual = await meter.costsAt(1);
    const large = await meter.costsAt(LARGE);
    return usual.map((usualMs, at) => ({ usualMs, largeMs: large[at]! }));
  } finally {
    await Promise.all(started.map((agent) => agent.stop()));
  }
}

class Meter {
  private size = 0;
  private serial = 0;

  constructor(
    private readonly cluster: Cluster,
    private readonly clients: Clients,
    private readonly names: readonly string[],
    private readonly seconds: number,
  ) {}

  /** Grows the cluster to this multiple of the usual size, and measures each operation. */
  async costsAt(size: number): Promise<readonly number[]> {
    await grow(this.clients, this.size, size);
    this.size = size;
    await pause(SETTLE_MS);
    const operations = this.names.map((name) => OPERATIONS[name]!);
    // A Tribune that is new, or has been idle, must first compile its code.
    for (const operation of operations) await this.repeat(operation, FIRST_PASS_MS);
    const costs: number[] = [];
    for (const operation of operations) costs.push(await this.costOf(operation));
    return costs;
  }

  private async costOf(operation: Operation): Promise<number> {
    await this.repeat(operation, WARM_UP_MS);
    const before = this.cpuMs();
    const done = await this.repeat(operation, this.seconds * 1_000);
    await pause(AFTERMATH_MS);
    return (this.cpuMs() - before) / done;
  }

  /** Returns how often the operation has run. */
  private async repeat(operation: Operation, durationMs: number): Promise<number> {
    const endMs = performance.now() + durationMs;
    let done = 0;
    for (; performance.now() < endMs; done++) await operation(this.clients, ++this.serial);
    return done;
  }

  private cpuMs(): number {
    return this.cluster.all.reduce((sum, agent) => sum + agent.cpuSeconds() * 1_000, 0);
  }
}
