import type { AgentUnderTest } from '../agents/agent';
import { Latencies } from '../measure';

interface Lease {
  readonly ID: string;
  readonly Lease: string;
}

/** Instances of one service: they register at one of the agents, and renew at any that answers. */
export class LeaseHolders {
  private readonly leases: Lease[] = [];
  /** Of renewals. Replace it to begin anew. */
  latencies = new Latencies();
  /** Renewals that were not answered with 200, without those for which another agent was asked. */
  refused = 0;

  constructor(
    private readonly agents: readonly AgentUnderTest[],
    private readonly ttl: string,
    /** Requests in flight. */
    private readonly width: number,
  ) {}

  async register(count: number): Promise<void> {
    await this.each(count, async (i) => {
      const body = JSON.stringify({ Name: 'web', ID: `web-${i}`, Port: 80, Address: '10.0.0.1', TTL: this.ttl });
      const { status, body: answer } = await this.agents[i % this.agents.length]!.send(
        'PUT',
        '/v1/lease/register',
        body,
      );
      if (status !== 200) throw new Error(`registration answered ${status}: ${answer}`);
      this.leases.push(JSON.parse(answer) as Lease);
    });
  }

  /** Renews every lease once, spread over `ms`. */
  async renewAll(ms: number): Promise<void> {
    const startMs = performance.now();
    const count = this.leases.length;
    await this.each(count, async (i) => {
      const waitMs = startMs + (ms * i) / count - performance.now();
      if (waitMs > 1) await new Promise((resolve) => setTimeout(resolve, waitMs));
      await this.renew(i);
    });
  }

  private async renew(i: number): Promise<void> {
    const { ID, Lease } = this.leases[i]!;
    const startMs = performance.now();
    for (let attempt = 0; ; attempt++) {
      const agent = this.agents[(i + attempt) % this.agents.length]!;
      const answer = await agent.send('PUT', `/v1/lease/renew/${ID}?lease=${Lease}`).catch(() => undefined);
      if (!answer || answer.status === 500) continue;
      this.latencies.add(performance.now() - startMs);
      if (answer.status !== 200) this.refused++;
      return;
    }
  }

  private async each(count: number, work: (i: number) => Promise<void>): Promise<void> {
    let next = 0;
    const worker = async (): Promise<void> => {
      while (next < count) await work(next++);
    };
    await Promise.all(Array.from({ length: this.width }, worker));
  }
}
