import { isDownRefusal } from '../checkers/findings';
import type { Cluster } from '../cluster';
import { note } from '../discovery/incidents/incident';
import { AnswerChecker, Disturbances, WAN_BOUNDS } from '../discovery/model';
import { hostOf } from '../discovery/simulated-host';
import { World } from '../discovery/world';
import type { Federation } from './federation';

/** The ways in which a change reaches another datacenter, with their time bounds. Each has its own disturbances. */
const PATHS = {
  forwarding: WAN_BOUNDS.copy,
  replication: WAN_BOUNDS.copy,
  review: WAN_BOUNDS.revocation,
  peering: WAN_BOUNDS.copy,
} as const;

export type Path = keyof typeof PATHS;

/** These lead from the primary to the secondary. */
export const FEDERATED: readonly Path[] = ['forwarding', 'replication', 'review'];

/** The model of a federation: one world for each cluster, and the paths between them. All worlds end together. */
export class Worlds {
  readonly disturbances: Readonly<Record<Path, Disturbances>> = {
    forwarding: new Disturbances(),
    replication: new Disturbances(),
    review: new Disturbances(),
    peering: new Disturbances(),
  };
  /** While the primary or the secondary lacks a quorum, or replication between them is broken. */
  readonly outages = new Disturbances();
  private readonly byCluster = new Map<Cluster, World>();
  private readonly checkers: AnswerChecker[] = [];

  /** @param shows only such a finding counts */
  constructor(
    readonly federation: Federation,
    shows?: RegExp,
  ) {
    const host = hostOf(federation.primary);
    // The applications share a machine, on which their numbers are their ports.
    let serial = 0;
    for (const cluster of federation.clusters) {
      const world = Object.assign(new World(cluster, host, shows), { nextNumber: () => ++serial });
      world.ended.addEventListener('abort', () => this.byCluster.forEach((one) => one.end()));
      this.byCluster.set(cluster, world);
    }
    // The applications' token is a global one, which the guide tells such a secondary to refuse, and to say why.
    this.of(federation.secondary).mayRefuse = (response, request) =>
      isDownRefusal(response) && !this.outages.isCalm(request);
  }

  get primary(): World {
    return this.of(this.federation.primary);
  }

  get finding(): string | undefined {
    return [...this.byCluster.values()].find(({ finding }) => finding !== undefined)?.finding;
  }

  /** How often an instance had to be in an answer from another datacenter. */
  get certainAnswers(): number {
    return this.checkers.reduce((sum, { verdicts }) => sum + verdicts.must, 0);
  }

  get isCalm(): boolean {
    return Object.values(this.disturbances).every((one) => one.isCalm(this.primary.since()));
  }

  of(cluster: Cluster): World {
    return this.byCluster.get(cluster)!;
  }

  /** Returns a checker for what arrives from a cluster along a path. */
  checker(path: Path, source = this.federation.primary): AnswerChecker {
    this.checkers.push(new AnswerChecker(this.disturbances[path], this.of(source).instances, PATHS[path]));
    return this.checkers.at(-1)!;
  }

  /** The paths that begin or end at a cluster. */
  pathsOf(cluster: Cluster): readonly Path[] {
    const { secondary, peer } = this.federation;
    return cluster === secondary ? FEDERATED : cluster === peer ? ['peering'] : [...FEDERATED, 'peering'];
  }

  /** Suspends the bounds of these paths during `act` and the recovery. Copies may lag meanwhile, but lose nothing. */
  disturb(paths: readonly Path[], act: () => Promise<unknown>): Promise<unknown> {
    return this.note('all', paths, act);
  }

  /** Accepts any answer along these paths for the same time, because a backup has taken the place of newer data. */
  blank(paths: readonly Path[], act: () => Promise<unknown>): Promise<unknown> {
    return this.note('blanks', paths, act);
  }

  /** Notes that the primary or the secondary is away. */
  outage(act: () => Promise<unknown>): Promise<unknown> {
    return note(this.primary, this.outages.all, { afterMs: WAN_BOUNDS.recovery }, act);
  }

  private note(
    list: 'all' | 'blanks',
    [first, ...rest]: readonly Path[],
    act: () => Promise<unknown>,
  ): Promise<unknown> {
    if (first === undefined) return act();
    const times = { afterMs: WAN_BOUNDS.recovery };
    return note(this.primary, this.disturbances[first][list], times, () => this.note(list, rest, act));
  }
}
