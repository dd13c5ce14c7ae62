import type { AgentUnderTest } from '../agents/agent';
import { median } from '../measure';
import { Api } from '../scale/api';
import { Load } from './load';
import type { Mix } from './mix';
import { populate } from './population';
import type { Cluster } from '../agents/cluster';
import { Site } from './site';

const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);
const geometricMean = (values: readonly number[]): number => Math.exp(sumOf(values.map(Math.log)) / values.length);

/** What the agents of one role have used in their turns. */
class Usage {
  private readonly cpuMs: number[] = [];
  private readonly memoryMiB: number[] = [];

  constructor(
    private readonly role: string,
    private readonly agents: readonly AgentUnderTest[],
  ) {}

  /** Returns the function that ends the turn. */
  begin(seconds: number): () => void {
    const cpuSeconds = (): number => sumOf(this.agents.map((agent) => agent.cpuSeconds()));
    const before = cpuSeconds();
    return () => {
      this.cpuMs.push(((cpuSeconds() - before) * 1_000) / seconds);
      this.memoryMiB.push(sumOf(this.agents.map((agent) => agent.memoryMiB())) / this.agents.length);
    };
  }

  get figures(): [string, number][] {
    return [
      [`CPU of three ${this.role}s, ms per second`, sumOf(this.cpuMs) / this.cpuMs.length],
      [`memory of a ${this.role}, MiB`, median(this.memoryMiB)],
    ];
  }
}

export type Figures = ReadonlyMap<string, number>;

/** One program's cluster with the data of a mix, and what its turns have measured. */
export class Contender {
  /** These are the failures of the whole run, also of its warm-ups and its ageing. */
  readonly failures: string[] = [];
  private readonly measurements: Figures[] = [];
  private usages: readonly Usage[] = [];

  private constructor(
    readonly load: Load,
    private readonly cluster: Cluster,
  ) {}

  static async on(cluster: Cluster, mix: Mix, scale: number): Promise<Contender> {
    const tokens = await populate(new Api(['127.0.0.1'], cluster.servers[0]!.httpPort, ''), mix);
    const sites = cluster.clients.map((agent) => new Site(agent, tokens));
    await Promise.all(sites.map((site) => site.start()));
    return new Contender(new Load(mix, sites, scale), cluster);
  }

  get figuresWhenNew(): Figures {
    return this.measurements[0]!;
  }

  get figures(): Figures {
    return this.measurements.at(-1)!;
  }

  beginMeasurement(): void {
    this.collectFailures();
    this.load.reset();
    this.usages = [new Usage('server', this.cluster.servers), new Usage('client agent', this.cluster.clients)];
  }

  async measure(seconds: number): Promise<void> {
    const ends = this.usages.map((usage) => usage.begin(seconds));
    await this.load.apply(seconds);
    for (const end of ends) end();
  }

  endMeasurement(): void {
    this.collectFailures();
    // A short run can lack a rare kind.
    const measured = [...this.load.latencies.values()].filter(({ count }) => count > 0);
    const meanOf = (percent: number): number => geometricMean(measured.map((all) => all.percentile(percent)));
    this.measurements.push(
      new Map([
        ['medians, geometric mean, ms', meanOf(50)],
        ['p99, geometric mean, ms', meanOf(99)],
        ...this.usages.flatMap((usage) => usage.figures),
        ['failed requests', this.failures.length],
      ]),
    );
  }

  private collectFailures(): void {
    for (const failure of this.load.failures.splice(0)) this.failures.push(failure);
  }
}
