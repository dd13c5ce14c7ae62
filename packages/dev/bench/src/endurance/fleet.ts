import { Clients, Deployment, Disturbances, PORTS, RealTimeline, TOKENS } from '@tribune/simulator/real-agents';
import { eventually } from '@tribune/testkit';
import type { Machine } from './machine';

/** A fleet is the cluster of an endurance run. */
export class Fleet extends Deployment<Machine> {
  readonly clients = new Clients({ require, after: (delayMs, run) => this.timeline.after(delayMs, run) });
  /** Requests may fail, and agents may restart, only at these times. */
  readonly disturbances = new Disturbances();
  /** The operator types commands on this server. */
  readonly first: Machine;
  readonly checkUrl: string;

  /** @param ownAddress where the agents reach this machine */
  constructor(
    readonly agents: readonly Machine[],
    readonly ownAddress: string,
    seed: number,
    print: (line: string) => void,
  ) {
    super(new RealTimeline(seed, print));
    this.first = agents[0]!;
    this.checkUrl = `http://${ownAddress}:${PORTS.application}/`;
  }

  get wallMs(): number {
    return Date.now();
  }

  isCalmSince(fromMs: number): boolean {
    return this.disturbances.isCalm({ fromMs, toMs: this.timeline.nowMs });
  }

  leader(): Promise<Machine> {
    return this.waitFor('a leader', async () => {
      const address = await this.json<string>(this.clientAgents[0]!, 'GET /status/leader');
      return this.servers.find((server) => address === `${server.address}:8300`);
    });
  }

  /** Waits until any server may fail, and all agents reach the leader. */
  async healthy(): Promise<void> {
    for (const agent of this.agents)
      await this.waitFor(`three healthy voters at ${agent.name}`, async () => {
        const health = await this.json<{ FailureTolerance: number }>(agent, 'GET /operator/autopilot/health');
        return health.FailureTolerance > 0;
      });
  }

  /** Returns the lowest value that an agent has for a metric. */
  async metric(agent: Machine, name: string): Promise<number> {
    const { text } = await this.clients.http(agent, { path: '/metrics', isOutsideApi: true, token: TOKENS.operator });
    const values = Array.from(text.matchAll(new RegExp(`^${name}(?:{.*})? (\\S+)`, 'gm')), ([, value]) =>
      Number(value),
    );
    return values.length > 0 ? Math.min(...values) : NaN;
  }

  /** Returns when the first of an agent's certificates expires, in seconds since 1970. */
  certificateExpiry(agent: Machine): Promise<number> {
    return this.metric(agent, 'tribune_launcher_certificate_source_expiry_timestamp_seconds');
  }

  waitFor<T>(what: string, probe: () => Promise<T | undefined | false>): Promise<T> {
    return eventually(what, probe, { pauseMs: 1_000 });
  }
}
