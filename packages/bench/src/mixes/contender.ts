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

/** One program's cluster with the data of a mix, and what its turns have measured. */
export class Contender {
  private constructor(
    readonly load: Load,
    private readonly usages: readonly Usage[],
  ) {}

  static async on(cluster: Cluster, mix: Mix, scale: number): Promise<Contender> {
    const tokens = await populate(new Api(['127.0.0.1'], cluster.servers[0]!.httpPort, ''), mix);
    const sites = cluster.clients.map((agent) => new Site(agent, tokens));
    await Promise.all(sites.map((site) => site.start()));
    const usages = [new Usage('server', cluster.servers), new Usage('client agent', cluster.clients)];
    return new Contender(new Load(mix, sites, scale), usages);
  }

  async warmUp(seconds: number): Promise<void> {
    await this.load.apply(seconds);
    this.load.reset();
  }

  async measure(seconds: number): Promise<void> {
    const ends = this.usages.map((usage) => usage.begin(seconds));
    await this.load.apply(seconds);
    for (const end of ends) end();
  }

  get figures(): ReadonlyMap<string, number> {
    const { latencies, failures } = this.load;
    const meanOf = (percent: number): number =>
      geometricMean([...latencies.values()].map((all) => all.percentile(percent)));
    return new Map([
      ['medians, geometric mean, ms', meanOf(50)],
      ['p99, geometric mean, ms', meanOf(99)],
      ...this.usages.flatMap((usage) => usage.figures),
      ['failed requests', failures.length],
    ]);
  }
}
