import { messageOf } from '@tribune/platform';
import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import {
  reinstall,
  renewCertificate,
  rotateGossipKey,
  startReplicas,
  startStandbys,
  transferLeadership,
} from './chores';
import { EditedFile } from './edits';
import { FrontEnds } from './front-ends';
import { expectAudit, expectSnapshot } from './schedules';
import type { Switch } from './switches';

const POLL_MS = 3_000;
const CHORE_MS_MAX = 20_000;

/** What a routine needs of the search that it runs in. */
export interface Search {
  report(finding: string): void;
  /** Tells the search's checkers of an election, or of the restart of an agent. The quorum outlasts both. */
  tolerate(act: () => Promise<unknown>, restarted?: SimAgent): Promise<unknown>;
}

/** What goes on in a cluster beside the workloads and faults of any search: upgrades, an operator's work, and their checks. */
export class Routine {
  private readonly files: Map<SimAgent, EditedFile>;
  private isOver = false;

  constructor(
    private readonly cluster: Cluster,
    private readonly switches: readonly Switch[] = [],
    private readonly search: Search,
  ) {
    const edited = this.has('operator') ? cluster.agents : [];
    this.files = new Map(edited.map((agent) => [agent, new EditedFile(cluster, agent)]));
    cluster.servesStoredAnswers = !this.has('no-stored-answers') && !(cluster.hasAcls && this.has('down-deny'));
  }

  /**
   * Does the work that precedes the faults, and starts that which goes on during them.
   *
   * @param keyring the clusters that share a gossip key, if this routine rotates it
   */
  async begin(keyring: readonly Cluster[] = [this.cluster]): Promise<void> {
    const { cluster } = this;
    const frontEnds = new FrontEnds(cluster);
    this.repeat(POLL_MS, POLL_MS, async () => (await frontEnds.poll()).forEach((one) => this.search.report(one)));
    if (!this.has('operator')) return;
    if (keyring.length > 0) await rotateGossipKey(keyring);
    for (const agent of cluster.agents) await this.maintain(agent);
    this.repeat(0, CHORE_MS_MAX, () => this.maintain(cluster.timeline.pick(cluster.agents)));
  }

  /**
   * Runs each server on the previous release beside an upgraded one, and rolls one back. One server stays upgraded, and any other restart can change a version.
   *
   * @param settle waits until the search's checkers expect a healthy cluster again
   */
  async upgrade(settle: () => Promise<unknown>): Promise<void> {
    const { rollout, timeline, servers, clientAgents } = this.cluster;
    if (!rollout.hasPrevious) return;
    const first = timeline.pick(servers);
    await this.install('current', [first]);
    await settle();
    const others = servers.filter((one) => one !== first);
    rollout.upgraded.add(timeline.pick(others).name);
    await this.install('current', [...others, timeline.pick(clientAgents)]);
    await this.install('previous', [first]);
    await settle();
    rollout.target = 'either';
  }

  /** The operator makes each server the leader in turn. */
  async holdElections(): Promise<void> {
    const { cluster, search } = this;
    if (!this.has('operator')) return;
    await search.tolerate(async () => {
      for (const server of cluster.servers)
        await transferLeadership(cluster, server).then(() => cluster.timeline.sleep(3_000));
    });
  }

  /** Checks what must hold once the cluster has recovered from an incident. */
  async review(): Promise<void> {
    const { cluster } = this;
    const checks = [
      ...[...this.files.values()].map((file) => file.review()),
      ...(this.has('snapshots') ? [expectSnapshot(cluster)] : []),
      ...(this.has('audit') ? cluster.agents.map((agent) => expectAudit(cluster, agent)) : []),
    ];
    await Promise.all(checks.map((check) => this.reporting(check)));
  }

  end(): void {
    this.isOver = true;
  }

  private has(one: Switch): boolean {
    return this.switches.includes(one);
  }

  private async install(target: 'current' | 'previous', agents: readonly SimAgent[]): Promise<void> {
    this.cluster.rollout.target = target;
    for (const agent of agents) await this.search.tolerate(() => reinstall(this.cluster, agent), agent);
  }

  private async maintain(agent: SimAgent): Promise<void> {
    startStandbys(this.cluster);
    startReplicas(this.cluster);
    await renewCertificate(this.cluster, agent);
    await this.files.get(agent)!.edit();
  }

  /** The pauses are those of the applications' machine, so the routine rests while that is suspended. */
  private repeat(pauseMsMin: number, pauseMsMax: number, step: () => Promise<unknown>): void {
    const { applications, timeline } = this.cluster;
    applications.after(timeline.between(pauseMsMin, pauseMsMax), () => {
      if (!this.isOver) void this.reporting(step().then(() => this.repeat(pauseMsMin, pauseMsMax, step)));
    });
  }

  private reporting(work: Promise<void>): Promise<void> {
    return work.catch((error: unknown) => this.search.report(messageOf(error)));
  }
}
