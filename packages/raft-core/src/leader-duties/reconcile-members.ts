import { isDeepStrictEqual } from 'node:util';
import { declareSize, Metrics, sleep, type Timer } from '@tribune/platform';
import { CONSUL_SERVICE_NAME, SERF_HEALTH_CHECK_ID, servingTags, type Node } from '@tribune/model';
import {
  overrideFrom,
  overrideOf,
  overrideRows,
  type Command,
  type Delta,
  type RegisterCommand,
} from '@tribune/state-store';
import { displayName, readable, type StoredName } from '@tribune/tenancy';
import type { LanMembers, MemberChange, NodeMember } from '../server/lan-members';
import { serverMetrics, type ServerMetrics } from '../server/metrics';
import type { Duty, DutyCollaborators } from './duty';
import {
  liveHealthRecord,
  nodeRecord,
  serfHealthRecord,
  serverServiceRecord,
  type NodeSettings,
} from './member-records';

/** Consul's reconcile interval. */
const FULL_RECONCILE_MS = 60_000;
/**
 * A node that gossip does not know was reaped while there was no leader, or has not returned yet after a restart of the
 * whole datacenter. Its checks become critical after one round, and it is deregistered only after ten minutes.
 */
const ABSENT_CRITICAL_MS = FULL_RECONCILE_MS;
const ABSENT_DEREGISTER_MS = 10 * 60_000;

/** A live member that was deregistered returns after this time, unless it has left meanwhile. */
const RETURN_MS = 3_000;

/** This many members are written at a time, so that a failed zone does not take a round of the log for each of its nodes. */
const GROUP_MAX = declareSize({ name: 'raft-core.reconciledMembers', default: 64, min: 1 });

/** Keeps the nodes in the catalog and their `serfHealth` consistent with gossip. */
export class ReconcileMembers implements Duty {
  readonly name = 'reconcile-members';
  private readonly waiting = new Map<string, MemberChange>();
  private readonly absentSince = new Map<string, number>();
  /** These timers end the grace of members that are restarting, or that were deregistered. */
  private readonly graces = new Map<string, Timer>();
  private working = false;
  private leading = false;
  private timer: Timer | undefined;
  private unfollow: (() => void) | undefined;

  constructor(
    private readonly options: NodeSettings,
    private readonly members: LanMembers,
    private readonly collaborators: DutyCollaborators,
    private readonly metrics: Pick<ServerMetrics, 'reconcileSeconds' | 'reconcileMemberSeconds'> = serverMetrics(
      new Metrics(),
    ),
  ) {}

  begin(): void {
    this.leading = true;
    const ends = [
      this.members.follow((change) => this.enqueue(change)),
      this.collaborators.view.follow((_revision, deltas) => this.observe(deltas), ['nodes']),
    ];
    this.unfollow = () => ends.forEach((end) => end());
    this.reconcileAll();
  }

  end(): void {
    this.leading = false;
    this.unfollow?.();
    this.timer?.cancel();
    for (const timer of this.graces.values()) timer.cancel();
    this.graces.clear();
    this.waiting.clear();
    this.absentSince.clear();
  }

  private reconcileAll(): void {
    this.timer = this.collaborators.clock.setTimer(FULL_RECONCILE_MS, () => this.reconcileAll());
    const startedMs = this.collaborators.clock.monotonicMs();
    for (const member of this.members.all()) this.enqueue({ kind: 'known', member });
    for (const node of this.absentNodes()) this.reconcileAbsent(node);
    this.metrics.reconcileSeconds.observe((this.collaborators.clock.monotonicMs() - startedMs) / 1000);
  }

  /** Finds live members without `serfHealth`: their node was deregistered, or their agent has registered it again. */
  private observe(deltas: readonly Delta[]): void {
    const { view, clock } = this.collaborators;
    for (const { table, row } of deltas) {
      if (table !== 'nodes' || view.tables.checks.get(row.node, SERF_HEALTH_CHECK_ID)) continue;
      const member = this.members.get(row.node);
      if (member?.status !== 'alive' || this.graces.has(member.name)) continue;
      this.graces.set(
        member.name,
        clock.setTimer(RETURN_MS, () => this.enqueue({ kind: 'known', member })),
      );
    }
  }

  // Only the newest status of a member waits: a member that changes rapidly causes one write, not a queue of them.
  private enqueue(change: MemberChange): void {
    const { name } = change.member;
    this.graces.get(name)?.cancel();
    this.graces.delete(name);
    const graceMs = this.members.restartGraceMs(name);
    if (graceMs > 0)
      return void this.graces.set(
        name,
        this.collaborators.clock.setTimer(graceMs, () => this.enqueue(change)),
      );
    this.waiting.set(name, change);
    if (!this.working) void this.work();
  }

  private async work(): Promise<void> {
    this.working = true;
    while (this.waiting.size > 0 && this.leading) {
      await Promise.all(this.takeGroup().map((change) => this.reconcile(change)));
      // Members that need no write wait for nothing, and thousands of them would keep the event loop from heartbeats.
      if (GROUP_MAX.isExceededBy(this.waiting.size)) await sleep(this.collaborators.clock, 0);
    }
    this.working = false;
  }

  /** The next changes that can be written together. Those that concern the same node id must see one another's result. */
  private takeGroup(): readonly MemberChange[] {
    const { nodes } = this.collaborators.view.tables;
    const group: MemberChange[] = [];
    const seen = new Set<string>();
    for (const change of this.waiting.values()) {
      const { name, tags } = change.member;
      const ids = [tags.id, nodes.get(name)?.id].flatMap((id) => (id ? id.toLowerCase() : []));
      if (GROUP_MAX.isReachedBy(group.length) || ids.some((id) => seen.has(id))) break;
      for (const id of ids) seen.add(id);
      this.waiting.delete(name);
      group.push(change);
    }
    return group;
  }

  private async reconcile(change: MemberChange): Promise<void> {
    for (const node of this.formerHolders(change)) await this.releaseId(node);
    if (this.isFormerServer(change)) await this.removeServerService(change.member.name);
    const command = this.commandFor(change);
    if (command) await this.write(command, change.member.name);
  }

  /**
   * It runs as a client agent now, or is a server of another cluster. Agents never remove the service that a leader has registered
   * for a server.
   */
  private isFormerServer({ member }: MemberChange): boolean {
    if (member.status !== 'alive' || (servingTags(member.tags).role !== 'node' && !this.isForeign(member)))
      return false;
    return (
      this.collaborators.view.tables.services.get(member.name, CONSUL_SERVICE_NAME)?.meta?.raft_version !== undefined
    );
  }

  private isForeign({ tags: { id } }: NodeMember): boolean {
    return id !== undefined && this.members.standingOf(id) === 'foreign';
  }

  private async removeServerService(node: StoredName): Promise<void> {
    const { logger, propose } = this.collaborators;
    logger.info('a node is no longer a server of this cluster', { node: displayName(node) });
    // If it fails, the next full round tries again.
    await propose({ type: 'deregister', node, serviceId: CONSUL_SERVICE_NAME }, 'node is no longer a server');
  }

  /**
   * Rows that keep a live member from being registered, because its name or id belonged to another agent. After a restore into new
   * servers all of them look healthy, as they were when the backup was made.
   */
  private formerHolders({ kind, member }: MemberChange): readonly Node[] {
    const { nodes } = this.collaborators.view.tables;
    const { name, tags, status } = member;
    if (kind !== 'known' || status !== 'alive' || !tags.id || this.isRemoved(name)) return [];
    const ofName = nodes.get(name);
    const ofId = nodes.byId(tags.id);
    const isFormer = (row: Node | undefined): row is Node => {
      const holder = row && this.members.get(row.node);
      // Otherwise the member was renamed, and its former name ends with the registration.
      return row !== undefined && row.id !== '' && holder?.status === 'alive' && holder.tags.id !== row.id;
    };
    return [ofName, ...(ofId === ofName ? [] : [ofId])].filter(isFormer);
  }

  /** A node without an id can be taken over together with its sessions: who holds their locks may still be there. */
  private async releaseId(node: Node): Promise<void> {
    const { logger, propose } = this.collaborators;
    logger.info('the agent of a node was replaced', {
      node: displayName(node.node),
      id: node.id,
      address: node.address,
    });
    const released = { ...node, id: '', taggedAddresses: null, meta: null };
    // If it fails, so does the registration, which is repeated.
    await propose({ type: 'register', node: released, skipNodeUpdate: false, checks: [] }, 'its agent was replaced');
  }

  private async write(command: Command, node: string): Promise<void> {
    const { logger, propose } = this.collaborators;
    logger.info(lineFor(command), { member: displayName(node) });
    const result = await this.metrics.reconcileMemberSeconds.during(() => propose(command, reasonFor(command)));
    // The next full round tries again.
    if (result.kind === 'failed')
      logger.warn('member could not be reconciled', { node: displayName(node), reason: readable(result.reason) });
  }

  private commandFor({ kind, member }: MemberChange): Command | undefined {
    if (this.isRemoved(member.name)) {
      // Somebody has removed it. That lasts until its agent registers it, or is gone and joins again.
      const isThere = kind === 'known' && member.status === 'alive';
      return isThere ? undefined : { type: 'deregister', node: member.name };
    }
    if (kind === 'reaped' || member.status === 'left') return this.deregistration(member.name);
    if (member.status === 'alive') return this.registration(member);
    return member.status === 'failed' ? this.failure(member.name) : undefined;
  }

  private isRemoved(node: string): boolean {
    return overrideOf(this.collaborators.view.tables, node)?.removed === true;
  }

  private registration(member: NodeMember): Command | undefined {
    const { nodes, services, checks } = this.collaborators.view.tables;
    this.absentSince.delete(member.name);
    const row = nodes.get(member.name);
    const node = nodeRecord(member, row, this.options);
    const check = liveHealthRecord(member);
    const server = this.isForeign(member) ? undefined : this.members.server(member);
    const service = server && serverServiceRecord(member, server);
    const known =
      row?.id === node.id &&
      row.address === node.address &&
      checks.get(member.name, SERF_HEALTH_CHECK_ID)?.status === check.status &&
      (!service || contains(services.get(member.name, service.id), service));
    if (known) return undefined;
    // A node is written only when its address changes; fields written by its agent stay, also when that write is still
    // pending.
    const skipNodeUpdate = !row || (row.id === node.id && row.address === node.address);
    return { type: 'register', node, skipNodeUpdate, service, checks: [check] } satisfies RegisterCommand;
  }

  private failure(name: StoredName): Command | undefined {
    const { nodes, checks } = this.collaborators.view.tables;
    const row = nodes.get(name);
    if (!row || checks.get(name, SERF_HEALTH_CHECK_ID)?.status === 'critical') return undefined;
    return { type: 'register', node: row, skipNodeUpdate: true, checks: [serfHealthRecord(name, false)] };
  }

  private deregistration(name: StoredName): Command | undefined {
    this.absentSince.delete(name);
    // A leader that leaves is deregistered by its successor.
    if (name === this.options.own.name) return undefined;
    if (!this.collaborators.view.tables.nodes.get(name) && !this.isRemoved(name)) return undefined;
    return { type: 'deregister', node: name };
  }

  private absentNodes(): StoredName[] {
    const { tables } = this.collaborators.view;
    const names = new Set<StoredName>();
    for (const check of tables.checks.rows()) if (check.checkId === SERF_HEALTH_CHECK_ID) names.add(check.node);
    for (const row of overrideRows(tables))
      if (overrideFrom(row).removed && row.name === '') names.add(overrideFrom(row).node);
    return [...names].filter((name) => !this.members.get(name));
  }

  private reconcileAbsent(name: StoredName): void {
    const nowMs = this.collaborators.clock.monotonicMs();
    const sinceMs = this.absentSince.get(name) ?? nowMs;
    this.absentSince.set(name, sinceMs);
    const absentMs = nowMs - sinceMs;
    const command =
      absentMs >= ABSENT_DEREGISTER_MS
        ? this.deregistration(name)
        : absentMs >= ABSENT_CRITICAL_MS
          ? this.failure(name)
          : undefined;
    if (command) void this.write(command, name);
  }
}

/** For the history: what gossip says about the node. */
function reasonFor(command: Command): string {
  if (command.type !== 'register') return 'node has left';
  return command.checks[0]?.status === 'passing' ? 'node is alive' : 'node does not answer';
}

/** Consul's words: alerts look for them. */
function lineFor(command: Command): string {
  if (command.type !== 'register') return 'deregistering member';
  return command.checks[0]?.status === 'passing'
    ? 'member joined, marking health alive'
    : 'member failed, marking health critical';
}

/** Whether the stored row contains all fields of the wanted one. */
function contains<T extends object>(row: T | undefined, wanted: Partial<T>): boolean {
  return (
    row !== undefined && (Object.keys(wanted) as (keyof T)[]).every((key) => isDeepStrictEqual(row[key], wanted[key]))
  );
}
