import type { Socket } from 'node:net';
import { join as joinPath } from 'node:path';
import {
  DiskFiles,
  untilBeat,
  type Clock,
  type Logger,
  type Metrics,
  type Random,
  type Startable,
  type StateFiles,
} from '@tribune/platform';
import { KEYRING_FILES, type Member } from '@tribune/model';
import type {
  AnswerOutcome,
  Coordinate,
  Detection,
  KeyringResponse,
  MemberQuery,
  MemberQueryOutcome,
  MembershipApi,
  MembershipEvent,
  Pool,
  QueryEvent,
  UserEvent,
} from '@tribune/protocol';
import { decodedName, DEFAULT_NAME, localName, tenantNameProblem, tenantOf } from '@tribune/tenancy';
import { validateOptions, type GossipOptions } from '../config/gossip-options';
import { gossipMetrics, type GossipMetrics } from '../metrics';
import type { KeyOperation } from '../serf/key-operations';
import type { MemberChange } from '../serf/serf-members';
import type { EventMessage } from '../serf/serf-messages';
import type { Tags } from '../serf/tags-codec';
import type { FarConnection, FarMembers } from '../transport/far-members';
import { DetectionLog } from './detection-log';
import { nameInWan, planPartitionPool, planPools, type JoinedPool, type PoolPlan } from './joined-pool';
import { KeyringFile } from './keyring-file';
import { requestKeyring } from './keyring-request';
import { askMembers } from './member-query';
import { isClient, PartitionPools, type PartitionPool } from './partition-pools';
import { passOn } from './pass-on';
import { admissionTo, poolNodeOptions } from './pool-plan-options';
import { PoolNode } from './pool-node';
import { QueryInbox } from './query-inbox';
import { SegmentIndex } from './segment-index';
import { segmentPool, ServerFlood, sharedPortPool, wanPool } from './server-flood';
import {
  UserEventLog,
  decodeUserEvent,
  encodeUserEvent,
  isCopy,
  newUserEvent,
  serfEventName,
  userEventProblem,
  type NewUserEvent,
} from './user-events';
import { WatchHub } from './watch-hub';

export interface GossipCollaborators {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** The files below `dataDir`. @default those on the local disk */
  readonly files?: StateFiles;
  /** Called when a member of the LAN pool asks the others which of two agents has this agent's name. */
  readonly nameClaimed?: () => void;
  /** Called when another agent has this agent's name and keeps it; the pool has stopped. */
  readonly nameLost?: (pool: Pool) => void;
  /** Called when this agent is in a partition, and the server at this address says that tenancy is disabled. `hasJoined` tells whether the agent has been in the partition's pool since it started. */
  readonly tenancyOff?: (server: string, hasJoined: boolean) => void;
  /** The way to members of the WAN pool that do not answer at their address. @default all do */
  readonly far?: FarMembers | undefined;
}

const LEVELS_INTERVAL_MS = 5_000;
/** The serf event by which Consul's agents learn of a new leader. */
const NEW_LEADER = 'consul:new-leader';

/**
 * The LAN pool that every agent is in, those of other network segments and admin partitions and the WAN pool, where only servers are, and the
 * membership API over all of them.
 */
export class Gossip implements MembershipApi, Startable {
  /** The agent's own LAN pool is the first. */
  private readonly pools: readonly JoinedPool[];
  private readonly index: SegmentIndex | undefined;
  private readonly hub = new WatchHub<MembershipEvent>();
  private readonly inbox: QueryInbox;
  private readonly log = new UserEventLog();
  private readonly noticed: DetectionLog;
  private readonly logger: Logger;
  private readonly metrics: GossipMetrics;
  private readonly stopping = new AbortController();
  private readonly floods: readonly ServerFlood[];
  private readonly partitions = new PartitionPools({
    create: (partition) => this.createPartitionPool(partition),
    removed: (pool) => this.partitionPoolRemoved(pool),
  });
  private readonly keys = new Map<Pool, KeyringFile | undefined>();
  private readonly files: StateFiles;
  private tags: Tags;
  private isStarted = false;

  constructor(
    private readonly options: GossipOptions,
    private readonly collaborators: GossipCollaborators,
  ) {
    validateOptions(options);
    this.files = collaborators.files ?? new DiskFiles();
    this.logger = collaborators.logger.child('serf');
    this.metrics = gossipMetrics(collaborators.metrics);
    this.inbox = new QueryInbox(collaborators.clock);
    this.noticed = new DetectionLog(collaborators.clock);
    this.tags = options.tags;
    this.pools = planPools(options).map((plan) => ({ ...plan, node: this.createPool(plan) }));
    // With one pool, there is nothing to choose from.
    if (options.segments?.length) this.index = new SegmentIndex(this.own.segment);
    this.floods = this.pools.slice(1).map((pool) => this.createFlood(pool));
  }

  /** The bound gossip port of a pool; undefined when this agent is not in it. */
  port(pool: Pool, segment?: string): number | undefined {
    return this.pool(pool, segment)?.port;
  }

  async start(): Promise<void> {
    if (this.isStarted) return;
    this.isStarted = true;
    for (const keys of this.keys.values()) await keys?.create();
    for (const { node } of this.pools) await node.start();
    for (const flood of this.floods) flood.compare();
    this.recordLevels();
  }

  async stop(): Promise<void> {
    this.stopping.abort();
    for (const flood of this.floods) flood.stop();
    await this.partitions.close();
    await Promise.all(this.everyPool.map(({ node }) => node.stop()));
    await Promise.allSettled(this.keysBeingSaved);
    this.hub.close();
    this.inbox.close();
  }

  /** A connection of a member of the WAN pool that this one reaches through {@link GossipCollaborators.far}. */
  accept(socket: Socket, kind: FarConnection): void {
    const node = this.pool('wan');
    if (node) node.accept(socket, kind);
    else socket.destroy();
  }

  async members(pool: Pool, segment?: string): Promise<readonly Member[]> {
    return segment === undefined ? this.allMembers(pool) : (this.pool(pool, segment)?.members() ?? []);
  }

  async localMember(): Promise<Member> {
    const { node } = this.own;
    return node.member(node.name)!;
  }

  watch(signal: AbortSignal): AsyncIterable<MembershipEvent> {
    const names = [...new Set(this.pools.map(({ pool }) => pool))];
    const snapshot = (): MembershipEvent[] =>
      names.map((pool) => ({ kind: 'snapshot', pool, members: this.allMembers(pool) }));
    return this.hub.watch(snapshot, signal);
  }

  async join(pool: Pool, addresses: readonly string[]): Promise<{ joined: number; errors: readonly string[] }> {
    const node = this.pool(pool);
    return node ? node.join(addresses) : { joined: 0, errors: [`this agent is not in the ${pool} pool`] };
  }

  async leave(): Promise<void> {
    this.stopping.abort();
    for (const flood of this.floods) flood.stop();
    await this.partitions.close();
    await Promise.all(this.everyPool.map(({ node }) => node.leave()));
  }

  servePartitions(partitions: readonly string[], isTenancyOff = false): Promise<void> {
    this.own.node.transport.isTenancyOff = isTenancyOff;
    // The names become parts of file names.
    return this.partitions.set(partitions.filter((name) => !tenantNameProblem(name)));
  }

  /** A server that is removed from the LAN pool is removed from the WAN pool, too. */
  async forceLeave(pool: Pool, name: string, prune: boolean): Promise<'done' | 'unknown'> {
    const { datacenter } = this.options;
    const { partition: wanted } = tenantOf(decodedName(name));
    const hasIt = ({ partition = DEFAULT_NAME, node }: JoinedPool): boolean =>
      partition === wanted || node.member(name)?.tags.role === 'consul';
    const [outcomes] = await Promise.all([
      Promise.all(
        this.allOf(pool)
          .filter(hasIt)
          .map(({ node }) => node.forceLeave(localName(name), prune)),
      ),
      pool === 'lan' ? this.pool('wan')?.forceLeave(nameInWan(name, datacenter), prune) : undefined,
    ]);
    return outcomes.includes('done') ? 'done' : 'unknown';
  }

  async fireEvent(
    event: NewUserEvent,
  ): Promise<{ readonly ok: true; readonly event: UserEvent } | { readonly ok: false; readonly reason: string }> {
    const problem = userEventProblem(event);
    if (problem !== undefined) return { ok: false, reason: problem };
    const fired = newUserEvent(event, event.id ?? this.collaborators.random.uuid());
    const outcome = this.own.node.fireEvent(serfEventName(event.name), encodeUserEvent(fired), false);
    return 'problem' in outcome ? { ok: false, reason: outcome.problem } : { ok: true, event: fired };
  }

  async announceLeader(node: string): Promise<void> {
    for (const { node: pool } of this.allOf('lan')) pool.fireEvent(NEW_LEADER, Buffer.from(node), false);
  }

  async events(): Promise<readonly UserEvent[]> {
    return this.log.all();
  }

  async detections(): Promise<readonly Detection[]> {
    return this.noticed.all();
  }

  async setTags(tags: Tags): Promise<void> {
    const plans = planPools({ ...this.options, tags });
    await Promise.all(this.everyPool.map(({ node }, at) => node.setTags(plans[at]?.tags ?? tags)));
    this.tags = tags;
    for (const flood of this.floods) flood.compare();
  }

  async coordinate(pool: Pool, name: string, segment?: string): Promise<Coordinate | undefined> {
    if (segment !== undefined) return this.pool(pool, segment)?.coordinate(name);
    return this.allOf(pool)
      .map(({ node, isGuest }) => (isGuest ? undefined : node.coordinate(name)))
      .find((known) => known !== undefined);
  }

  query(pool: Pool, query: MemberQuery): Promise<MemberQueryOutcome> {
    return askMembers(this.pool(pool, query.segment), query);
  }

  queries(names: readonly string[], signal: AbortSignal): AsyncIterable<QueryEvent> {
    return this.inbox.watch(names, signal);
  }

  async answerQuery(id: string, payload: Uint8Array): Promise<AnswerOutcome> {
    return this.inbox.answer(id, payload);
  }

  async keyring(operation: KeyOperation, key: string, relayFactor = 0): Promise<readonly KeyringResponse[]> {
    const request = { operation, key, relayFactor };
    const pools = this.everyPool;
    const asked = Promise.all(pools.map((pool) => requestKeyring(pool, request)));
    // This member has applied the operation by now, and counts itself without a packet.
    const [responses] = await Promise.all([asked, ...this.keysBeingSaved]);
    // The pool of a partition that was deleted meanwhile has no members left to report.
    return responses.filter((_, at) => this.everyPool.includes(pools[at]!));
  }

  async ownKeys(): Promise<readonly string[]> {
    return this.keys.get('lan')?.list().keys ?? [];
  }

  async stats(): Promise<Readonly<Record<string, Readonly<Record<string, string>>>>> {
    return Object.fromEntries(this.pools.map(({ label, node }) => [`serf_${label}`, node.stats()]));
  }

  /** The pool itself, for uses within this process. @default the agent's own network segment */
  pool(pool: Pool, segment?: string): PoolNode | undefined {
    return this.everyPool.find((one) => one.pool === pool && one.segment === (segment ?? one.segment))?.node;
  }

  private get own(): JoinedPool {
    return this.pools[0]!;
  }

  private allOf(pool: Pool): readonly JoinedPool[] {
    return this.everyPool.filter((one) => one.pool === pool);
  }

  private get everyPool(): readonly JoinedPool[] {
    return [...this.pools, ...this.partitions.all];
  }

  private allMembers(pool: Pool): readonly Member[] {
    const { index } = this;
    const pools = this.allOf(pool);
    if (pools.length === 1) return pools[0]!.node.members();
    return pools.flatMap(({ segment, isGuest, node }) =>
      node.members().filter((member) => (isGuest ? isClient(member) : (index?.counts(segment, member) ?? true))),
    );
  }

  private get keysBeingSaved(): readonly Promise<void>[] {
    return [...this.keys.values()].flatMap((keys) => keys?.saving ?? []);
  }

  private keysOf(pool: Pool): KeyringFile | undefined {
    if (this.keys.has(pool)) return this.keys.get(pool);
    const { keyringFile = true, encryptKey } = this.options;
    const path = keyringFile ? this.pathOf(KEYRING_FILES[pool]) : undefined;
    const keys = KeyringFile.load({ path, files: this.files, logger: this.collaborators.logger }, encryptKey);
    this.keys.set(pool, keys);
    return keys;
  }

  private pathOf(file: string): string | undefined {
    const { dataDir } = this.options;
    return dataDir ? joinPath(dataDir, file) : undefined;
  }

  private createFlood({ pool, segment, isGuest, node }: JoinedPool): ServerFlood {
    const lan = isGuest ? sharedPortPool : segmentPool(segment);
    return new ServerFlood(pool === 'wan' ? wanPool(this.options.datacenter) : lan, {
      clock: this.collaborators.clock,
      logger: this.logger,
      // A server that waits for others brings nobody along.
      local: () => (this.own.node.member(this.own.node.name)?.tags.role === 'consul' ? this.own.node.members() : []),
      known: () => node.members(),
      join: (addresses) => node.join(addresses),
    });
  }

  private createPool(plan: PoolPlan): PoolNode {
    const { pool, segment, name, isGuest } = plan;
    const keys = this.keysOf(pool);
    return new PoolNode(poolNodeOptions(this.options, plan, keys?.keyring, this.pathOf(plan.snapshotFile)), {
      ...this.collaborators,
      far: pool === 'wan' ? this.collaborators.far : undefined,
      host: isGuest ? this.own.node.transport : undefined,
      logger: isGuest ? this.logger.child(segment) : this.logger,
      metrics: this.metrics,
      files: this.files,
      keys,
      memberChanged: (change) => this.memberChanged(plan, change),
      noticed: (fact) => isGuest || this.noticed.fact(pool, name, fact),
      userEvent: (event) => this.userEventSeen(plan, event),
      asked: (query) =>
        this.inbox.receive(pool, query, (asked, payload) => this.pool(pool, segment)?.answer(asked, payload)),
      nameClaimed: () => plan.pool === 'lan' && !plan.isGuest && this.collaborators.nameClaimed?.(),
      nameLost: () => this.nameLost(plan),
      admit: admissionTo(this.options, plan),
    });
  }

  private createPartitionPool(partition: string): PartitionPool {
    const plan = planPartitionPool(this.options, this.tags, partition);
    const pool = { ...plan, node: this.createPool(plan) };
    return { ...pool, flood: this.createFlood(pool) };
  }

  private async partitionPoolRemoved({ node, snapshotFile }: PartitionPool): Promise<void> {
    for (const member of node.members().filter(isClient)) this.hub.publish({ kind: 'reap', pool: 'lan', member });
    const path = this.pathOf(snapshotFile);
    if (path !== undefined) await this.files.remove(path);
  }

  private memberChanged({ pool, segment, isGuest }: PoolPlan, change: MemberChange): void {
    const { kind, member } = change;
    if (isGuest) return isClient(member) ? this.hub.publish({ kind, pool, member }) : undefined;
    if (pool === 'lan' && this.index?.take(segment, change) === false) return;
    this.noticed.changed(pool, change);
    this.hub.publish({ kind, pool, member });
    const isNewServer = pool === 'lan' && kind === 'join' && member.tags.role === 'consul';
    if (!isNewServer || !this.isStarted) return;
    for (const flood of [...this.floods, ...this.partitions.all.map((one) => one.flood)]) flood.compare();
  }

  private userEventSeen(from: PoolPlan, message: EventMessage): void {
    try {
      const event = decodeUserEvent(message);
      // Each server passes it on to the other segments, so that it can come several times.
      if (!event || this.log.has(event.id)) return;
      this.log.add(event);
      this.hub.publish({ kind: 'userEvent', event });
      const others = this.allOf('lan').filter(({ segment }) => segment !== from.segment);
      if (from.pool === 'lan' && !isCopy(message)) passOn(event, others, this.logger);
    } catch (error) {
      this.logger.warn('malformed user event', { name: message.name, error });
    }
  }

  /** The agents of one partition must not be able to stop a server by taking its name. */
  private nameLost({ pool, segment, isGuest }: PoolPlan): void {
    if (isGuest) return;
    void this.pool(pool, segment)?.stop();
    this.collaborators.nameLost?.(pool);
  }

  private recordLevels(): void {
    if (this.stopping.signal.aborted) return;
    this.metrics.failedMember.reset();
    for (const { node } of this.pools) node.recordLevels();
    const { clock } = this.collaborators;
    clock.setTimer(untilBeat(clock, LEVELS_INTERVAL_MS), () => this.recordLevels());
  }
}
