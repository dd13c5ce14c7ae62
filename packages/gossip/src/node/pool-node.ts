import { CodedError, joinHostPort, messageOf, type Logger, type Startable } from '@tribune/platform';
import { isConsulAgent, RESTART_TAG, type Member } from '@tribune/model';
import type { Coordinate } from '@tribune/protocol';
import type { Endpoint } from '../core/messages';
import type { Ready, StreamPing } from '../core/ready';
import { Swim } from '../core/swim';
import type { MemberChange } from '../serf/serf-members';
import type { QueryOptions } from '../serf/query-handler';
import type { QueryListener } from '../serf/query-buffer';
import { Serf, type SerfOutput } from '../serf/serf';
import type { QueryMessage } from '../serf/serf-messages';
import { serfDefaults, type SerfConfig } from '../serf/serf-config';
import { encodeTags, tagsProblem, type Tags } from '../serf/tags-codec';
import { measureMessage } from '../transport/codec/message-codec';
import { WireError } from '../transport/codec/wire-error';
import { PoolTransport } from '../transport/pool-transport';
import { advertisedAddress } from './addresses';
import { logFact, logMemberChange } from './fact-log';
import { swimConfig, type PoolNodeCollaborators, type PoolNodeOptions } from './pool-node-options';
import { rejoin } from './join';
import { SnapshotFile } from './snapshot-file';
import { StateExchanger } from './state-exchanger';
import { matchesExpression } from './tag-expression';
import { eventOrTimeout } from './waiting';
import { WakeUp } from './wake-up';

export class PoolError extends CodedError<
  { code: 'GOSSIP_NOT_RUNNING' } | { code: 'GOSSIP_TAGS_TOO_LONG' } | { code: 'GOSSIP_QUERY_REFUSED'; reason: string }
> {}

/** Streams served at once (memberlist: 128 push/pulls). */
const CONNECTIONS_MAX = 128;

/**
 * One pool: sockets and timers for the two state machines. `pump` is the loop: it does the work of SWIM and serf until
 * there is none left, then waits for the next deadline.
 */
export class PoolNode implements Startable {
  private swim: Swim | undefined;
  private readonly serf: Serf;
  readonly transport: PoolTransport;
  private readonly snapshot: SnapshotFile | undefined;
  private readonly exchanger: StateExchanger;
  private readonly logger: Logger;
  private readonly wakeUp: WakeUp;
  private isPumping = false;
  private tags: Tags;
  private state: 'new' | 'running' | 'leaving' | 'left' | 'stopped' = 'new';
  private leaveSpread: () => void = () => undefined;
  private readonly stopping = new AbortController();

  constructor(
    private readonly options: PoolNodeOptions,
    private readonly collaborators: PoolNodeCollaborators,
  ) {
    this.tags = options.tags;
    this.logger = collaborators.logger.child(options.pool);
    this.serf = this.createSerf();
    this.transport = this.createTransport();
    this.snapshot = this.createSnapshot();
    this.exchanger = this.createExchanger();
    this.wakeUp = new WakeUp(
      collaborators.clock,
      () => this.tick(),
      () => this.transport.packetsRead,
    );
  }

  get port(): number {
    return this.transport.port;
  }

  async start(): Promise<void> {
    if (this.state !== 'new') return;
    this.state = 'running';
    const previous = await this.snapshot?.read(this.options.rejoinAfterLeave);
    await this.transport.open();
    if (previous) this.serf.restore(previous);
    const { knobs, name } = this.options;
    const overhead = this.transport.overheadBytes;
    this.swim = new Swim(swimConfig(knobs, name, this.self(), overhead), {
      random: this.collaborators.random,
      measure: measureMessage,
      delegate: this.serf,
    });
    this.swim.start(encodeTags(this.tags), this.now());
    this.serf.start(this.now());
    this.pump();
    await this.snapshot?.open();
    if (previous && previous.alive.size > 0) void rejoin(previous.alive, this, this.stopping.signal, this.logger);
  }

  /** Without leaving: other members detect a failure. */
  async stop(): Promise<void> {
    if (this.state === 'stopped' || this.state === 'new') return;
    this.state = 'stopped';
    this.stopping.abort();
    this.wakeUp.cancel();
    this.serf.queries.closeAll();
    await this.transport.close();
    await this.snapshot?.close();
  }

  members(): Member[] {
    return this.serf.members.all();
  }

  member(name: string): Member | undefined {
    return this.serf.members.get(name);
  }

  coordinate(node: string): Coordinate | undefined {
    return this.serf.coordinates.get(node);
  }

  get name(): string {
    return this.options.name;
  }

  /** Members that have not left or failed. */
  get aliveCount(): number {
    return this.swim?.table.all().filter(({ state }) => state === 'alive' || state === 'suspect').length ?? 0;
  }

  /** A connection of a far member. */
  readonly accept: PoolTransport['accept'] = (...connection) => this.transport.accept(...connection);

  async join(addresses: readonly string[]): Promise<{ joined: number; errors: string[] }> {
    this.runningSwim();
    return this.exchanger.join(addresses, this.options.port || this.transport.port);
  }

  /** Leaves, and waits until the leave has probably spread. The node still answers until `stop`. */
  async leave(): Promise<void> {
    const swim = this.swim;
    if (this.state !== 'running' || !swim) return;
    this.state = 'leaving';
    this.snapshot?.leave();
    const { broadcastTimeoutMs, leavePropagateDelayMs } = this.serfConfig();
    const hasOthers = this.serf.hasOthersAlive();
    const intentSpread = new Promise<void>((spread) => this.serf.leave(this.now(), spread));
    this.pump();
    if (hasOthers) await this.within(broadcastTimeoutMs, intentSpread);
    const left = new Promise<void>((resolve) => (this.leaveSpread = resolve));
    swim.leave(this.now());
    this.pump();
    if (hasOthers) {
      await this.within(broadcastTimeoutMs, left);
      await this.within(leavePropagateDelayMs, new Promise(() => undefined));
    }
    if (this.state === 'leaving') this.state = 'left';
  }

  /** Members that are only suspected count as known; `unknown` when there is no such member. */
  async forceLeave(name: string, prune: boolean): Promise<'done' | 'unknown'> {
    this.runningSwim();
    if (!this.serf.members.get(name)) return 'unknown';
    const spread = new Promise<void>((resolve) => this.serf.forceLeave(name, prune, this.now(), resolve));
    const hasOthers = this.serf.hasOthersAlive();
    this.pump();
    if (hasOthers) await this.within(this.serfConfig().broadcastTimeoutMs, spread);
    return 'done';
  }

  /** Why the event was not sent, or its Lamport time. */
  fireEvent(name: string, payload: Uint8Array, coalesce: boolean): { problem: string } | { ltime: number } {
    this.runningSwim();
    const outcome = this.serf.fireEvent(name, payload, coalesce, this.now());
    this.pump();
    return outcome;
  }

  async setTags(tags: Tags): Promise<void> {
    const problem = tagsProblem(tags);
    if (problem !== undefined) throw new PoolError({ code: 'GOSSIP_TAGS_TOO_LONG' }, problem);
    this.tags = tags;
    if (this.state !== 'running') return;
    const swim = this.runningSwim();
    // A leader that has missed the announcement of a restart would end this member's sessions.
    const restarts = RESTART_TAG in tags && this.options.pool === 'lan';
    const servers = restarts ? this.members().flatMap((one) => (one.tags.role === 'consul' ? [one.name] : [])) : [];
    const spread = new Promise<void>((resolve) => swim.updateMeta(encodeTags(tags), this.now(), resolve, servers));
    const hasOthers = this.serf.hasOthersAlive();
    this.pump();
    if (hasOthers) await this.within(this.serfConfig().broadcastTimeoutMs, spread);
  }

  /** Asks every member; resolves when the query has ended or `enough` returns true. */
  query(options: QueryOptions, listener: Omit<QueryListener, 'closed'>, enough: () => boolean): Promise<void> {
    return new Promise((resolve, reject) => {
      const checked =
        <A extends unknown[]>(heard?: (...args: A) => void) =>
        (...args: A) => {
          heard?.(...args);
          if (enough()) resolve();
        };
      const problem = this.serf.queries.ask(this.runningSwim().self(), options, this.now(), {
        acked: checked(listener.acked?.bind(listener)),
        responded: checked(listener.responded?.bind(listener)),
        closed: resolve,
      });
      if (problem !== undefined) reject(new PoolError({ code: 'GOSSIP_QUERY_REFUSED', reason: problem }, problem));
      this.pump();
    });
  }

  /** Why the answer to a query was not sent. */
  answer(query: QueryMessage, payload: Uint8Array): string | undefined {
    this.runningSwim();
    const problem = this.serf.queries.answer(query, payload);
    this.pump();
    return problem;
  }

  stats(): Readonly<Record<string, string>> {
    const health = this.swim?.health;
    const encrypted = String(this.options.security.keyring !== undefined);
    return { ...this.serf.stats(), health_score: String(health?.score ?? 0), encrypted };
  }

  recordLevels(): void {
    const { metrics } = this.collaborators;
    const { pool } = this.options;
    for (const status of ['alive', 'leaving', 'left', 'failed'] as const) {
      metrics.members.set({ pool, status }, this.serf.members.names(status).length);
    }
    for (const node of this.serf.members.names('failed').slice(0, 20)) metrics.failedMember.set({ pool, node }, 1);
    metrics.healthScore.set({ pool }, this.swim?.health.score ?? 0);
    metrics.broadcastsQueued.set({ pool }, this.swim?.health.queued ?? 0);
  }

  // --- the loop ---------------------------------------------------------------------------------------------------

  private pump(): void {
    if (this.isPumping || !this.swim || this.state === 'stopped') return;
    this.isPumping = true;
    try {
      for (;;) {
        const ready = this.swim.ready();
        if (ready) {
          this.carryOut(ready);
          this.swim.advance(ready);
        }
        const outputs = this.serf.takeOutputs();
        for (const output of outputs) this.deliver(output);
        if (!ready && outputs.length === 0) break;
      }
    } finally {
      this.isPumping = false;
    }
    this.snapshot?.changed();
    this.sleep();
  }

  private carryOut(ready: Ready): void {
    for (const packet of ready.packets) this.transport.send(packet);
    for (const order of ready.streamPings) void this.streamPing(order);
    for (const order of ready.pushPulls) void this.exchanger.pushPull(order);
    for (const fact of ready.facts) {
      logFact(fact, this.options.pool, this.logger, this.collaborators.metrics);
      this.collaborators.noticed(fact);
      if (fact.kind === 'leaveSpread') this.leaveSpread();
      try {
        this.serf.observe(fact, this.now());
      } catch (error) {
        this.malformed(error);
      }
    }
  }

  private deliver(output: SerfOutput): void {
    switch (output.kind) {
      case 'member':
        return this.memberChanged(output.change);
      case 'userEvent':
        this.collaborators.metrics.userEvents.inc({ pool: this.options.pool });
        return this.collaborators.userEvent(output.event);
      case 'query':
        return this.collaborators.asked(output.query);
      case 'send':
        return this.respond(output);
      case 'reconnect':
        this.logger.info('trying to reach a failed member', { node: output.node });
        return void this.exchanger.pushPull(output);
      case 'call':
        return this.swim?.call(output.member);
      case 'nameClaimed':
        return this.collaborators.nameClaimed?.();
      case 'nameLost':
        this.logger.error('name conflict lost: most members know another agent by this name');
        return this.collaborators.nameLost();
    }
  }

  /** A response may confirm a change of the keyring, so it waits until that is saved, and is dropped if it cannot be. */
  private respond({ to, body }: Extract<SerfOutput, { kind: 'send' }>): void {
    const send = (): void => {
      this.swim?.sendUser(to, body);
      this.pump();
    };
    const saving = this.collaborators.keys?.saving;
    if (saving) saving.then(send, () => undefined);
    else send();
  }

  private memberChanged(change: MemberChange): void {
    const { kind, member } = change;
    logMemberChange(change, this.options.pool, this.logger, this.collaborators.metrics);
    const address = member.address.includes(':') ? `[${member.address}]` : member.address;
    if (member.name !== this.options.name) {
      if (kind === 'join' || kind === 'update') this.snapshot?.memberAlive(member.name, `${address}:${member.port}`);
      else this.snapshot?.memberGone(member.name);
    }
    this.collaborators.memberChanged(change);
  }

  private sleep(): void {
    this.wakeUp.at(Math.min(this.swim?.nextTickAtMs(this.now()) ?? Infinity, this.serf.nextTickAtMs()));
  }

  private tick(): void {
    const [startMs, rounds] = [this.now(), this.swim?.gossipRounds];
    this.swim?.tick(startMs);
    this.serf.tick(this.now());
    this.pump();
    if (this.swim?.gossipRounds !== rounds)
      this.collaborators.metrics.rounds.of({ pool: this.options.pool }).observe((this.now() - startMs) / 1000);
  }

  // --- streams ----------------------------------------------------------------------------------------------------

  private async streamPing({ to, ping, deadlineMs }: StreamPing): Promise<void> {
    const outcome = await this.transport.ping(to, ping, Math.max(1, deadlineMs - this.now()));
    // A client agent of Consul cannot announce a restart, or that Tribune replaces it. It keeps the time that Consul would give it.
    const refusing = outcome === 'refused' ? this.member(ping.node) : undefined;
    this.swim?.streamPingDone(ping.seqNo, refusing && isConsulAgent(refusing) ? 'silent' : outcome, this.now());
    this.pump();
  }

  // --- wiring -----------------------------------------------------------------------------------------------------

  private createSerf(): Serf {
    const { random, keys, admit } = this.collaborators;
    return new Serf(this.serfConfig(), { random, keys, admit, matches: matchesExpression });
  }

  private createTransport(): PoolTransport {
    const { pool, name, bindAddress, port, knobs, security } = this.options;
    const { far, host } = this.collaborators;
    const limits = { streamTimeoutMs: knobs.streamTimeoutMs, connectionsMax: CONNECTIONS_MAX };
    return new PoolTransport(
      { pool, name, bindAddress, port, ...limits, ...security, far, host },
      {
        message: (message, from) => this.swim?.step(message, from, this.now()),
        packetEnd: () => this.pump(),
        exchange: async (remote) => this.exchanger.answer(remote),
        tenancyOff: ({ host: ip, port: at }, hasJoined) =>
          this.collaborators.tenancyOff?.(joinHostPort(ip, at), hasJoined),
        malformed: (error, from) =>
          this.logger.debug('malformed input', { from: `${from.host}:${from.port}`, reason: messageOf(error) }),
      },
      this.collaborators.metrics,
    );
  }

  private createSnapshot(): SnapshotFile | undefined {
    const { snapshotPath } = this.options;
    if (snapshotPath === undefined) return undefined;
    const { clock, files } = this.collaborators;
    return new SnapshotFile(snapshotPath, { clock, files, logger: this.logger, clocks: () => this.serf.clocks() });
  }

  private createExchanger(): StateExchanger {
    const { pool, name } = this.options;
    const { metrics } = this.collaborators;
    return new StateExchanger(
      { pool, name },
      {
        transport: this.transport,
        serf: this.serf,
        swim: () => this.runningSwim(),
        pump: () => this.pump(),
        now: () => this.now(),
        logger: this.logger,
        metrics,
      },
    );
  }

  private serfConfig(): SerfConfig {
    const { name, knobs, serf } = this.options;
    return { ...serfDefaults, gossipIntervalMs: knobs.gossipIntervalMs, ...serf, name };
  }

  private self(): Endpoint {
    const { advertiseAddress, bindAddress, advertisePort } = this.options;
    return { host: advertisedAddress(advertiseAddress, bindAddress), port: advertisePort ?? this.transport.port };
  }

  private runningSwim(): Swim {
    if (this.swim && this.state !== 'stopped') return this.swim;
    throw new PoolError({ code: 'GOSSIP_NOT_RUNNING' }, `the ${this.options.pool} pool is not running`);
  }

  private malformed(error: unknown): void {
    this.collaborators.metrics.malformed.inc({ pool: this.options.pool, transport: 'udp' });
    if (error instanceof WireError) this.logger.debug('malformed message', { reason: messageOf(error) });
    else this.logger.error('handling a message failed', { error });
  }

  private now(): number {
    return this.collaborators.clock.monotonicMs();
  }

  private within(timeoutMs: number, event: Promise<void>): Promise<void> {
    return eventOrTimeout(event, timeoutMs, this.collaborators.clock, this.stopping.signal);
  }
}
