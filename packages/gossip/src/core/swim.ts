import { assert } from '@tribune/platform';
import { Awareness } from './awareness';
import { BroadcastQueue } from './broadcast-queue';
import { Disseminator } from './disseminator';
import { Connectivity } from './connectivity';
import { MemberTable, type MemberRecord } from './member-table';
import { MembershipRules } from './membership-rules';
import type { Endpoint, Message, PushedState } from './messages';
import { PingRelay } from './ping-relay';
import { Prober, type StreamPingOutcome } from './prober';
import { FormerAddress } from './former-address';
import { incompatibility, pushPullIntervalMs } from './push-pull';
import { Recall } from './recall';
import { Outbox, type Ready } from './ready';
import type { SwimConfig } from './swim-config';
import type { SwimCollaborators, SwimContext } from './swim-context';
import { TimerQueue } from './timer-queue';

/**
 * SWIM with Lifeguard as a state machine without clocks, sockets or randomness of its own. The shell passes time (`tick`),
 * messages (`step`) and exchanged state (`merge`), then carries out `ready` and confirms it with `advance`.
 *
 *   tick(now) ─┐                       ┌─> packets, stream pings, push/pulls to carry out
 *   step(...)  ├─> rules, prober, queue ┤
 *   merge(...) ┘                       └─> facts for the layer above
 */
export class Swim {
  readonly table: MemberTable;
  private readonly context: SwimContext;
  private readonly disseminator: Disseminator;
  private readonly rules: MembershipRules;
  private readonly prober: Prober;
  private readonly relay: PingRelay;
  private readonly formerAddress: FormerAddress;
  private readonly recall: Recall;
  private pending: Ready | undefined;

  constructor(
    readonly config: SwimConfig,
    collaborators: SwimCollaborators,
    table = new MemberTable(),
    timers = new TimerQueue(),
  ) {
    this.table = table;
    this.context = {
      ...collaborators,
      config,
      table,
      queue: new BroadcastQueue(config.broadcastQueueMax),
      outbox: new Outbox(),
      timers,
      awareness: new Awareness(config.awarenessMax),
      connectivity: new Connectivity(config, table),
    };
    this.disseminator = new Disseminator(this.context);
    this.rules = new MembershipRules(this.context, this.disseminator, (alive, nowMs) =>
      this.formerAddress.check(alive, nowMs),
    );
    this.prober = new Prober(this.context, this.disseminator, this.rules);
    this.formerAddress = new FormerAddress(this.context, this.disseminator, this.prober, this.rules);
    this.recall = new Recall(this.context, this.disseminator, this.prober);
    this.relay = new PingRelay(this.context, this.disseminator, this.prober);
  }

  start(meta: Uint8Array, nowMs: number): void {
    if (!this.table.get(this.config.name)) this.rules.announceSelf(meta, nowMs);
    this.prober.start(nowMs);
    this.disseminator.start(nowMs);
    const stagger = this.context.random.next() * this.config.pushPullIntervalMs;
    if (this.config.pushPullIntervalMs > 0) this.schedulePushPull(nowMs + stagger);
  }

  /** The next time at which `tick` has work; Infinity: none. After inputs there may be something to tell again. */
  nextTickAtMs(nowMs: number): number {
    this.disseminator.resume(nowMs);
    return this.context.timers.nextAtMs();
  }

  tick(nowMs: number): void {
    this.context.connectivity.recordWakeUp(this.context.timers.nextAtMs(), nowMs);
    this.context.timers.runDue(nowMs);
  }

  step(message: Message, from: Endpoint, nowMs: number): void {
    this.recordContact(nowMs);
    switch (message.kind) {
      case 'ping':
        return this.answerPing(message.seqNo, message.node, message.source ?? from);
      case 'indirectPing':
        return this.relay.request(message, from, nowMs);
      case 'ack':
        if (this.prober.acked(message.seqNo, message.payload, nowMs)) return;
        if (this.formerAddress.acked(message.seqNo) || this.recall.acked(message.seqNo)) return;
        return this.relay.acked(message.seqNo);
      case 'nack':
        return this.prober.nacked(message.seqNo);
      case 'alive':
        return this.rules.alive(message, nowMs);
      case 'suspect':
        return this.rules.suspect(message, nowMs);
      case 'dead':
        return this.rules.dead(message, nowMs);
      case 'user':
        return this.context.outbox.fact({ kind: 'user', body: message.body });
    }
  }

  streamPingDone(seqNo: number, outcome: StreamPingOutcome, nowMs: number): void {
    this.prober.streamPingDone(seqNo, outcome, nowMs);
  }

  /** The state of this member for an exchange. */
  states(): PushedState[] {
    return this.table.all().map(({ name, host, port, meta, incarnation, state, versions }) => ({
      name,
      host,
      port,
      meta,
      incarnation,
      state,
      versions,
    }));
  }

  /**
   * Why the received state must not be merged, or undefined. Must be called before the first `merge` of an exchange.
   */
  incompatibility(remote: readonly PushedState[]): string | undefined {
    return incompatibility(this.table.all(), remote);
  }

  merge(states: readonly PushedState[], nowMs: number): void {
    this.recordContact(nowMs);
    for (const state of states) this.rules.merge(state, nowMs);
  }

  /**
   * Announces new metadata; `finished` is called when the announcement was sent often enough. Gossip picks its recipients at
   * random and can miss a member, so the `witnesses` also get the announcement directly.
   */
  updateMeta(meta: Uint8Array, nowMs: number, finished?: () => void, witnesses: readonly string[] = []): void {
    const alive = this.rules.announceSelf(meta, nowMs, finished);
    for (const name of witnesses) {
      const member = this.table.get(name);
      if (member && name !== alive.node) this.disseminator.sendAlone(member, [alive], member);
    }
  }

  leave(nowMs: number): void {
    this.rules.leave(nowMs, () => this.context.outbox.fact({ kind: 'leaveSpread' }));
  }

  /** Sends data of the serf layer to one member. */
  sendUser(to: Endpoint, body: Uint8Array): void {
    this.disseminator.send(to, [{ kind: 'user', body }]);
  }

  /** Asks a member that is gone whether it is there again. It may be missing in the table, which forgets such members. */
  call(member: MemberRecord): void {
    this.recall.call(member);
  }

  get health(): { readonly score: number; readonly suspects: number; readonly queued: number } {
    const { awareness, queue } = this.context;
    return { score: awareness.score, suspects: this.rules.suspectCount, queued: queue.length };
  }

  /** Current interval between state exchanges in ms, depending on the size of the pool. */
  get pushPullIntervalMs(): number {
    return pushPullIntervalMs(this.config.pushPullIntervalMs, this.table.size);
  }

  get gossipRounds(): number {
    return this.disseminator.rounds;
  }

  self(): MemberRecord {
    const self = this.table.get(this.config.name);
    assert(self, 'this member is in its own table');
    return self;
  }

  hasOthersAlive(): boolean {
    return this.table.all().some(({ name, state }) => name !== this.config.name && state === 'alive');
  }

  /** The work to do now; the same object until `advance`. */
  ready(): Ready | undefined {
    if (!this.pending && !this.context.outbox.isEmpty) this.pending = this.context.outbox.take();
    return this.pending;
  }

  advance(ready: Ready): void {
    assert(ready === this.pending, 'advance confirms the current Ready');
    this.pending = undefined;
  }

  private recordContact(nowMs: number): void {
    this.context.connectivity.recordWakeUp(this.context.timers.nextAtMs(), nowMs);
    this.context.connectivity.recordContact(nowMs);
  }

  private answerPing(seqNo: number, node: string, replyTo: Endpoint): void {
    if (node !== '' && node !== this.config.name) {
      return this.context.outbox.fact({ kind: 'ignored', reason: 'pingForOther' });
    }
    this.disseminator.send(replyTo, [{ kind: 'ack', seqNo, payload: this.context.delegate.ackPayload() }]);
  }

  private schedulePushPull(atMs: number): void {
    this.context.timers.schedule('push-pull', atMs, (nowMs) => {
      this.schedulePushPull(nowMs + this.pushPullIntervalMs);
      const [peer] = this.table.randomMembers(
        1,
        this.context.random,
        ({ name, state }) => name !== this.config.name && state === 'alive',
      );
      if (peer) this.context.outbox.pushPull({ to: { host: peer.host, port: peer.port }, node: peer.name });
    });
  }
}
