import { messageOf } from '@tribune/platform';
import { type Cluster, type ClusterOptions } from '../cluster';
import { DAY_MS } from '../drills/drill';
import { startInPlace, withFederation, type Federation } from '../federation/federation';
import { TOKENS } from '../settings';
import { ChainChecker } from './chain-checker';
import { ClusterCaYears } from './cluster-ca-years';
import { issuedIn, withIssuedPrinted } from './issued-certificates';
import { SETUP_NAMES, SETUPS, type Setup } from './setups';

/** The last one is about the agents' own CA, and the others are about the mesh's. */
const ALL_SETUPS = [...SETUP_NAMES, 'cluster-ca'] as const;

export interface YearsRun extends Pick<ClusterOptions, 'seed' | 'print' | 'layout'> {
  /** @default one after the other, by the seed */
  readonly setup?: (typeof ALL_SETUPS)[number];
}

export interface YearsResult {
  readonly problems: readonly string[];
  readonly trace?: string;
  /** The number of certificates that OpenSSL has judged. */
  readonly judged: number;
}

const DAYS = 3 * 365;
/** After a jump, the servers notice the date within 15 s, and other datacenters follow. */
const SETTLE_MS = 17_000;
/** A jump ends this long before a CA expires, so that a certificate from then could outlive it. */
const EVE_DAYS = 1.25;

/** The life of a federation. Its clocks jump by weeks, and it runs for some seconds after each jump. */
class Years {
  private day = 0;
  private datacenters: readonly Cluster[];
  private peer: Cluster | undefined;

  constructor(
    private readonly federation: Federation,
    private readonly setup: Setup,
    private readonly checker: ChainChecker,
  ) {
    this.datacenters = [federation.primary, federation.secondary];
    this.peer = federation.peer;
  }

  async pass(): Promise<void> {
    const { timeline } = this.federation;
    const events: (readonly [day: number, happen: () => Promise<void> | void])[] = [
      [0, () => this.rotate()],
      // The first renewals fall into this outage.
      [timeline.between(150, 180), () => this.breakVault(true)],
      [timeline.between(190, 230), () => this.breakVault(false)],
      [timeline.between(400, 700), () => this.rotate()],
      [timeline.between(750, 880), () => this.promote()],
      ...[1, 2, 3].map(() => [timeline.between(1, DAYS), () => this.restartLeader()] as const),
    ];
    try {
      for (const [day, happen] of events.sort(([a], [b]) => a - b)) {
        await this.passUntil(day);
        await happen();
        await this.check();
      }
      await this.passUntil(DAYS);
    } catch (error) {
      throw new Error(`${messageOf(error)} (day ${Math.ceil(this.day)})`, { cause: error });
    }
  }

  private async passUntil(day: number): Promise<void> {
    const { timeline, primary } = this.federation;
    while (this.day < day) {
      const untilEve = (this.checker.nextEndMs - primary.wallMs) / DAY_MS - EVE_DAYS;
      this.day = Math.min(day, this.day + Math.min(timeline.between(20, 36), Math.max(untilEve, 1)));
      timeline.log('years', `day ${Math.ceil(this.day)}`);
      this.setClocks();
      await this.check();
    }
  }

  private setClocks(): void {
    const { clusters, primary } = this.federation;
    for (const { machine } of [primary.applications, ...clusters.flatMap(({ agents }) => agents)])
      machine.host.skewClock(this.day * DAY_MS);
  }

  private async check(): Promise<void> {
    await this.federation.timeline.sleep(SETTLE_MS);
    await this.checker.check(this.datacenters, this.peer);
  }

  private breakVault(isBroken: boolean): void {
    if (this.setup.vault) this.setup.vault.signaturesLeft = isBroken ? 0 : Infinity;
  }

  private async rotate(): Promise<void> {
    const { primary, timeline } = this.federation;
    const activeRoot = async (): Promise<string> =>
      (await primary.json<{ ActiveRootID: string }>(primary.servers[0]!, 'GET /connect/ca/roots')).ActiveRootID;
    const former = await activeRoot();
    await primary.json(timeline.pick(primary.servers), 'PUT /connect/ca/configuration', await this.setup.nextRoot());
    if ((await activeRoot()) === former) throw new Error('timelyRenewals: set-config has kept the old root');
  }

  private async restartLeader(): Promise<void> {
    const cluster = this.federation.timeline.pick(this.datacenters);
    const leader = await cluster.leader();
    leader.process.kill();
    await cluster.timeline.sleep(10);
    startInPlace(leader);
    await cluster.timeline.sleep(cluster.timeline.between(200, 1_000));
    await recovery(cluster);
  }

  /** The primary is lost with its peering. The secondary takes its place, and gets a secondary of its own. */
  private async promote(): Promise<void> {
    const { primary, secondary, peer } = this.federation;
    for (const { machine } of [...primary.agents, ...peer.agents]) machine.losePower();
    for (const agent of secondary.agents) {
      agent.configure({ primary_datacenter: secondary.datacenter, retry_join_wan: [] });
      agent.machine.losePower();
    }
    await secondary.timeline.sleep(1_000);
    for (const agent of secondary.agents) agent.start();
    await recovery(secondary);
    const joining = this.federation.addSecondary(secondary, { servers: 1, clientAgents: 0, layout: 'combined' });
    this.setClocks();
    [this.datacenters, this.peer] = [[secondary, await joining], undefined];
  }
}

async function recovery(cluster: Cluster): Promise<void> {
  for (const agent of cluster.agents)
    await cluster.insist({ method: 'PUT', path: '/kv/recovered', token: TOKENS.operator }, agent);
}

/** Lets three years pass in a federation, and checks every certificate that its servers issue. */
export async function simulateYears(run: YearsRun): Promise<YearsResult> {
  const { seed, setup = ALL_SETUPS.at((seed - 1) % ALL_SETUPS.length)! } = run;
  const checker = new ChainChecker();
  const print = (line: string): void => {
    const issued = issuedIn(line);
    if (issued) checker.pending.push(issued);
    else run.print?.(line);
  };
  const layout = run.layout;
  const hasClusterCa = setup === 'cluster-ca';
  // Without the cluster's CA, a server that restarts soon after a jump would refuse to, as after weeks of absence.
  const settings = hasClusterCa ? {} : { server_rejoin_age_max: '87600h' };
  const servers = hasClusterCa || seed % 4 === 0 ? 3 : 1;
  try {
    const trace = await withIssuedPrinted(() =>
      withFederation({ seed, print, layout, settings, servers, hasClusterCa }, async (federation) => {
        if (hasClusterCa) await new ClusterCaYears(federation).pass();
        else await new Years(federation, await SETUPS[setup](federation.primary), checker).pass();
        return federation.timeline.digest;
      }),
    );
    return { problems: [], trace, judged: checker.judged };
  } catch (error) {
    return { problems: [`${messageOf(error)}, with the setup ${setup}`, replayOf(run)], judged: checker.judged };
  }
}

export const replayOf = ({ seed, layout }: YearsRun): string =>
  `replay: npm run sim -- years --seed ${seed}${layout ? ` --layout ${layout}` : ''} --log`;
