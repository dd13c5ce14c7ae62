import { setTimeout as pause } from 'node:timers/promises';
import type { AgentUnderTest } from '../agents/agent';
import { type Cluster, type ClusterPlace, SECURED, startCluster } from '../agents/cluster';
import { inWorkspace } from '../agents/workspace';
import { median } from '../measure';
import { type Clients, connect } from './clients';
import { fill } from './contents';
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
/** The two clusters take short turns, so that a noisy machine affects both. */
const TURN_MS = 400;
/** Work that follows the last response belongs to the operation. */
const AFTERMATH_MS = 100;

const SHAPE = {
  ...SECURED,
  servers: 1,
  clientAgents: 1,
  settings: { telemetry: { prometheus_retention_time: '1m', disable_hostname: true } },
};

/** Measures the named operations in two clusters of this program, of which one has ten times the usual size. */
export const sweep = (program: string, names: readonly string[], turns: number): Promise<readonly Cost[]> =>
  inWorkspace(async (folder) => {
    const started: AgentUnderTest[] = [];
    try {
      const usual = await Meter.start(program, { folder, port: FIRST_PORT, started }, 1);
      const large = await Meter.start(program, { folder, port: FIRST_PORT + 100, started }, LARGE);
      await pause(SETTLE_MS);
      const operations = names.map((name) => OPERATIONS[name]!);
      // The first pass does not count, because a Tribune that is new or has been idle must compile its code.
      for (const operation of operations) await costOf(operation, usual, large, 2);
      const costs: Cost[] = [];
      for (const operation of operations) costs.push(await costOf(operation, usual, large, turns));
      return costs;
    } finally {
      await Promise.all(started.map((agent) => agent.stop()));
    }
  });

/** Returns the medians of the turns. */
async function costOf(operation: Operation, usual: Meter, large: Meter, turns: number): Promise<Cost> {
  const all: Cost[] = [];
  while (all.length < turns) all.push({ usualMs: await usual.turn(operation), largeMs: await large.turn(operation) });
  return { usualMs: median(all.map(({ usualMs }) => usualMs)), largeMs: median(all.map(({ largeMs }) => largeMs)) };
}

class Meter {
  private serial = 0;

  private constructor(
    private readonly cluster: Cluster,
    private readonly clients: Clients,
  ) {}

  /** Starts a cluster, and fills it to this multiple of the usual size. */
  static async start(program: string, place: ClusterPlace, size: number): Promise<Meter> {
    const cluster = await startCluster(program, place, SHAPE);
    const clients = await connect(cluster);
    await fill(clients, size);
    return new Meter(cluster, clients);
  }

  /** Repeats the operation, and returns the CPU time of one. */
  async turn(operation: Operation): Promise<number> {
    const [firstSerial, cpuBeforeMs] = [this.serial, this.cpuMs()];
    const endMs = performance.now() + TURN_MS;
    while (performance.now() < endMs) await operation(this.clients, ++this.serial);
    await pause(AFTERMATH_MS);
    return (this.cpuMs() - cpuBeforeMs) / (this.serial - firstSerial);
  }

  private cpuMs(): number {
    return this.cluster.all.reduce((sum, agent) => sum + agent.cpuSeconds() * 1_000, 0);
  }
}
