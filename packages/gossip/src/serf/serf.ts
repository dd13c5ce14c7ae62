import type { Random } from '@tribune/platform';
import type { Member } from '@tribune/model';
import { BroadcastQueue } from '../core/broadcast-queue';
import type { MemberRecord } from '../core/member-table';
import type { Alive, Endpoint, User } from '../core/messages';
import type { Fact } from '../core/ready';
import type { SwimDelegate } from '../core/swim-context';
import { TimerQueue } from '../core/timer-queue';
import { CoordinateCache } from './coordinates/coordinate-cache';
import { EventCoalescer } from './event-coalescer';
import { EventHandler, type FireOutcome } from './event-handler';
import type { KeyStore } from './key-operations';
import { LamportClock } from './lamport-clock';
import { SerfMembers, type MemberChange } from './serf-members';
import { QueryHandler } from './query-handler';
import { decodeSerf, decodeSerfState, encodeSerf, encodeSerfState } from './serf-codec';
import type { SerfConfig } from './serf-config';
import type { EventMessage, LeaveIntent, QueryMessage, SerfMessage } from './serf-messages';
import { decodeTags } from './tags-codec';

/** Work for the shell. */
export type SerfOutput =
  | { readonly kind: 'member'; readonly change: MemberChange }
  | { readonly kind: 'userEvent'; readonly event: EventMessage }
  | { readonly kind: 'query'; readonly query: QueryMessage }
  | { readonly kind: 'send'; readonly to: Endpoint; readonly body: Uint8Array }
  | { readonly kind: 'reconnect'; readonly to: Endpoint; readonly node: string }
  | { readonly kind: 'call'; readonly member: MemberRecord }
  | { readonly kind: 'nameClaimed' }
  | { readonly kind: 'nameLost' };

/** Calls that a missing server gets in each interval, from all members together. */
const CALLS_PER_SERVER = 3;
/** Calls of one member in each interval, on average. */
const CALLS_MAX = 16;

/** Lamport times of membership, user events and queries. */
export interface SerfClocks {
  readonly clock: number;
  readonly eventClock: number;
  readonly queryClock: number;
}

export interface SerfCollaborators {
  readonly random: Random;
  readonly admit: (alive: Alive) => string | undefined;
  /** Matches a query's tag expression, within bounded time. */
  readonly matches: (expression: string, text: string) => boolean;
  readonly keys: KeyStore | undefined;
}

/**
 * The serf layer over {@link Swim}: member status, user events, queries and network coordinates. Pure like the core.
 */
export class Serf implements SwimDelegate {
  readonly clock = new LamportClock();
  readonly events: EventHandler;
  readonly members: SerfMembers;
  readonly queries: QueryHandler;
  private readonly timers = new TimerQueue();
  private readonly intents: BroadcastQueue<User>;
  private readonly eventQueue: BroadcastQueue<User>;
  private readonly queryQueue: BroadcastQueue<User>;
  readonly coordinates: CoordinateCache;
  private outputs: SerfOutput[] = [];
  private isLeaving = false;
  private isCalling = false;

  constructor(
    private readonly config: SerfConfig,
    private readonly collaborators: SerfCollaborators,
  ) {
    this.members = new SerfMembers(this.clock, (change) => this.memberChanged(change));
    this.intents = new BroadcastQueue(config.queueMax);
    this.eventQueue = new BroadcastQueue(config.queueMax);
    const coalescer = new EventCoalescer(config, this.timers, (event) =>
      this.outputs.push({ kind: 'userEvent', event }),
    );
    this.events = new EventHandler(config, (event, nowMs) => coalescer.take(event, nowMs));
    this.queryQueue = new BroadcastQueue(config.queueMax);
    this.coordinates = new CoordinateCache(config.name, collaborators.random);
    this.queries = new QueryHandler(config, {
      ...collaborators,
      members: this.members,
      timers: this.timers,
      asked: (query) => this.outputs.push({ kind: 'query', query: { ...query, payload: Buffer.from(query.payload) } }),
      claimed: () => this.outputs.push({ kind: 'nameClaimed' }),
      send: (to, body) => this.outputs.push({ kind: 'send', to, body }),
      broadcast: (body) => enqueue(this.queryQueue, body),
    });
  }

  start(nowMs: number): void {
    this.every('reap', this.config.reapIntervalMs, nowMs, (atMs) => {
      this.reap(atMs);
      this.askLeavingMembers();
    });
    this.every('reconnect', this.config.reconnectIntervalMs, nowMs, () => this.reconnect());
  }

  /** Restores the clocks of an earlier run: events that were delivered then are not delivered again. */
  restore({ clock, eventClock, queryClock }: SerfClocks): void {
    this.clock.witness(clock);
    this.events.clock.witness(eventClock);
    this.queries.clock.witness(queryClock);
    if (eventClock > 0) this.events.ignoreBefore(eventClock + 1);
    if (queryClock > 0) this.queries.ignoreBefore(queryClock + 1);
  }

  clocks(): SerfClocks {
    return { clock: this.clock.time, eventClock: this.events.clock.time, queryClock: this.queries.clock.time };
  }

  nextTickAtMs(): number {
    return this.timers.nextAtMs();
  }

  tick(nowMs: number): void {
    this.timers.runDue(nowMs);
  }

  takeOutputs(): readonly SerfOutput[] {
    const { outputs } = this;
    this.outputs = [];
    return outputs;
  }

  // --- called by the core -------------------------------------------------------------------------------------

  ackPayload(): Uint8Array {
    return this.coordinates.ackPayload();
  }

  takeBroadcasts(overhead: number, bytesMax: number, sendsMax: number): readonly User[] {
    let left = bytesMax;
    const taken: User[] = [];
    for (const queue of [this.intents, this.queryQueue, this.eventQueue]) {
      const batch = queue.take(overhead, left, sendsMax);
      left -= batch.reduce((sum, { body }) => sum + overhead + body.length, 0);
      taken.push(...batch);
    }
    return taken;
  }

  hasBroadcasts(): boolean {
    return this.intents.length + this.queryQueue.length + this.eventQueue.length > 0;
  }

  admit(alive: Alive): string | undefined {
    return this.collaborators.admit(alive);
  }

  /** By the node id that Consul's agents announce. */
  isSameAgent(known: Uint8Array, other: Uint8Array): boolean {
    const { id = '' } = decodeTags(known);
    return id !== '' && decodeTags(other).id === id;
  }

  // --- facts of the core ------------------------------------------------------------------------------------

  observe(fact: Fact, nowMs: number): void {
    switch (fact.kind) {
      case 'joined':
        return this.members.joined(fact.member);
      case 'updated':
        return this.members.updated(fact.member);
      case 'departed':
        this.members.departed(fact.member, nowMs);
        if (this.members.isMissingServer(fact.member.name)) this.callLater(nowMs);
        return;
      case 'probed':
        return this.coordinates.probed(fact.node, fact.rttMs, fact.payload);
      case 'user':
        return this.receive(Buffer.from(fact.body.buffer, fact.body.byteOffset, fact.body.length), nowMs);
      case 'conflict':
        if (fact.member.name === this.config.name) this.resolveConflict(fact.member, nowMs);
        return;
      default:
        return;
    }
  }

  /** Throws WireError when the bytes are not a serf message. */
  receive(body: Buffer, nowMs: number): void {
    const message = decodeSerf(body);
    const isNew = this.handle(message, nowMs);
    if (!isNew) return;
    // A copy: `body` is a view of the packet.
    const copy = Buffer.from(body);
    if (message.kind === 'userEvent') enqueue(this.eventQueue, copy);
    else if (message.kind === 'query') enqueue(this.queryQueue, copy);
    else enqueue(this.intents, copy);
  }

  /** True when the message must be rebroadcast. */
  private handle(message: SerfMessage, nowMs: number): boolean {
    switch (message.kind) {
      case 'join':
        return this.members.joinIntent(message, nowMs);
      case 'leave':
        return this.handleLeave(message, nowMs);
      case 'userEvent':
        return this.events.receive(message, nowMs);
      case 'query':
        return this.queries.receive(message);
      case 'queryResponse':
        this.queries.answered(message);
        return false;
      case 'relay':
        this.outputs.push({ kind: 'send', to: message.to, body: message.body });
        return false;
    }
  }

  // --- membership -------------------------------------------------------------------------------------------------

  /** Broadcasts a join intent with a new Lamport time; after each join, and to refute an older leave. */
  announceJoin(nowMs: number): void {
    const message = { kind: 'join', ltime: this.clock.time, node: this.config.name } as const;
    this.members.joinIntent(message, nowMs);
    enqueue(this.intents, encodeSerf(message));
  }

  /** From now on a leave intent about this member is not refuted. `spread` is called when it was sent often enough. */
  leave(nowMs: number, spread: () => void): void {
    this.isLeaving = true;
    this.announceLeave(this.config.name, false, nowMs, spread);
  }

  /** `force-leave`: marks a failed member as left; `prune` removes it everywhere. */
  forceLeave(node: string, prune: boolean, nowMs: number, spread: () => void): void {
    this.announceLeave(node, prune, nowMs, spread);
  }

  private announceLeave(node: string, prune: boolean, nowMs: number, spread: () => void): void {
    const message: LeaveIntent = { kind: 'leave', ltime: this.clock.time, node, prune };
    this.clock.increment();
    this.handleLeave(message, nowMs);
    enqueue(this.intents, encodeSerf(message), spread);
  }

  private handleLeave(message: LeaveIntent, nowMs: number): boolean {
    const isAboutUs = message.node === this.config.name;
    if (isAboutUs && !this.isLeaving && message.ltime > this.members.statusLtime(message.node)) {
      this.clock.witness(message.ltime);
      this.announceJoin(nowMs);
      return false;
    }
    const isNew = this.members.leaveIntent(message, nowMs);
    const mustPrune = message.prune && (isNew || this.members.isGoneSince(message));
    if (mustPrune) this.prune(message.node, nowMs);
    return isNew || mustPrune;
  }

  // A member that is still leaving gets the time to finish.
  private prune(node: string, nowMs: number): void {
    const { broadcastTimeoutMs, leavePropagateDelayMs } = this.config;
    if (this.members.get(node)?.status !== 'leaving') return this.members.erase(node);
    const atMs = nowMs + broadcastTimeoutMs + leavePropagateDelayMs;
    this.timers.schedule(`prune:${node}`, atMs, () => this.members.erase(node));
  }

  private memberChanged(change: MemberChange): void {
    this.outputs.push({ kind: 'member', change });
    if (change.kind === 'reap') this.coordinates.forget(change.member.name);
  }

  private reap(nowMs: number): void {
    this.members.reap(nowMs, {
      failedMs: this.config.reconnectTimeoutMs,
      leftMs: this.config.tombstoneTimeoutMs,
      intentMs: this.config.recentIntentTimeoutMs,
    });
  }

  /**
   * A member that has returned without its clock can join with an earlier time than its last leave, of which no state exchange tells it.
   * This sends it the leave, so that it can refute it.
   */
  private askLeavingMembers(): void {
    for (const node of this.members.names('leaving')) {
      if (node === this.config.name) continue;
      const { address: host, port } = this.members.get(node)!;
      // A member refutes only a leave that is later than its join, and the two can have the same time.
      const body = encodeSerf({ kind: 'leave', ltime: this.members.statusLtime(node) + 1, node, prune: false });
      this.outputs.push({ kind: 'send', to: { host, port }, body });
    }
  }

  // All members together contact each failed member about once per interval, independent of the size of the pool.
  private reconnect(): void {
    const failed = this.members.names('failed');
    if (failed.length === 0) return;
    const others = this.presentCount();
    const { random } = this.collaborators;
    if (random.next() > failed.length / others) return;
    const member = this.members.get(failed[random.integer(failed.length)]!)!;
    this.outputs.push({ kind: 'reconnect', to: { host: member.address, port: member.port }, node: member.name });
  }

  /** An agent that misses no server is not woken for this. */
  private callLater(nowMs: number): void {
    if (this.isCalling || this.members.missingServers().length === 0) return;
    this.isCalling = true;
    this.timers.schedule('call', nowMs + this.config.callIntervalMs, (atMs) => this.callServers(atMs));
  }

  // A pool needs its servers at once when the network is back. A call is one small packet.
  private callServers(nowMs: number): void {
    this.isCalling = false;
    this.callLater(nowMs);
    const missing = this.members.missingServers();
    const chance = Math.min(CALLS_PER_SERVER / this.presentCount(), CALLS_MAX / missing.length);
    for (const member of missing)
      if (this.collaborators.random.next() < chance) this.outputs.push({ kind: 'call', member });
  }

  private presentCount(): number {
    const { members } = this;
    return Math.max(1, members.size - members.names('failed').length - members.names('left').length);
  }

  private resolveConflict(self: Endpoint, nowMs: number): void {
    this.queries.resolveConflict(self, nowMs, () => this.outputs.push({ kind: 'nameLost' }));
  }

  // --- user events and queries ------------------------------------------------------------------------------------

  fireEvent(name: string, payload: Uint8Array, coalesce: boolean, nowMs: number): FireOutcome {
    const outcome = this.events.fire(name, payload, coalesce, nowMs);
    if ('body' in outcome) enqueue(this.eventQueue, outcome.body);
    return outcome;
  }

  // --- state exchange ---------------------------------------------------------------------------------------------

  state(): Buffer {
    return encodeSerfState({
      ltime: this.clock.time,
      statusLtimes: this.members.statusLtimes(),
      leftMembers: this.members.names('left'),
      eventLtime: this.events.clock.time,
      events: this.events.recent(),
      queryLtime: this.queries.clock.time,
    });
  }

  /** `ignoreOldEvents`: events that the other member already had are not delivered (when joining). */
  mergeState(bytes: Buffer, ignoreOldEvents: boolean, nowMs: number): void {
    const state = decodeSerfState(bytes);
    // One less: no message has this time yet.
    this.clock.witness(state.ltime - 1);
    this.events.clock.witness(state.eventLtime - 1);
    this.queries.clock.witness(state.queryLtime - 1);
    // The leave must be newer than the join that the other member has stored; otherwise it would be ignored.
    for (const node of state.leftMembers) {
      const ltime = (state.statusLtimes.get(node) ?? 0) + 1;
      this.handleLeave({ kind: 'leave', ltime, node, prune: false }, nowMs);
    }
    const left = new Set(state.leftMembers);
    for (const [node, ltime] of state.statusLtimes) {
      if (!left.has(node)) this.members.joinIntent({ kind: 'join', ltime, node }, nowMs);
    }
    if (ignoreOldEvents) this.events.ignoreBefore(state.eventLtime);
    for (const { ltime, events } of state.events) {
      for (const event of events) this.events.receive({ kind: 'userEvent', ltime, ...event, coalesce: false }, nowMs);
    }
  }

  // --- figures ----------------------------------------------------------------------------------------------------

  stats(): Readonly<Record<string, string>> {
    return {
      members: String(this.members.size),
      failed: String(this.members.names('failed').length),
      left: String(this.members.names('left').length),
      member_time: String(this.clock.time),
      event_time: String(this.events.clock.time),
      query_time: String(this.queries.clock.time),
      intent_queue: String(this.intents.length),
      event_queue: String(this.eventQueue.length),
      query_queue: String(this.queryQueue.length),
      coordinate_resets: String(this.coordinates.resets),
    };
  }

  hasOthersAlive(): boolean {
    return this.members.all().some((member: Member) => member.name !== this.config.name && member.status === 'alive');
  }

  private every(key: string, intervalMs: number, nowMs: number, run: (nowMs: number) => void): void {
    this.timers.schedule(key, nowMs + intervalMs, (atMs) => {
      this.every(key, intervalMs, atMs, run);
      run(atMs);
    });
  }
}

function enqueue(queue: BroadcastQueue<User>, body: Uint8Array, finished?: () => void): void {
  queue.add({ message: { kind: 'user', body }, size: body.length, finished });
}
