import { Inject, Injectable, type BeforeApplicationShutdown } from '@nestjs/common';
import { enforce, type Grant } from '@tribune/acl';
import type { TokenGuard } from '@tribune/pipeline';
import { messageOf, type Clock, type Logger, type Random, type Timer } from '@tribune/platform';
import { STALLED_READER_MS } from '@tribune/platform/http';
import { HttpError } from '@tribune/platform/http-error';
import { ApiError, type StateApi } from '@tribune/protocol';
import { Fence, LeaderWatch } from '@tribune/replica';
import { needsLeaderFor, resumptionStart } from '@tribune/state-store';
import { withLocalNames, type StoredName } from '@tribune/tenancy';
import type { Call } from '../../call';
import { acceptsGzip } from '../../gzip';
import { noClusterLeader } from '../../../core/calls/refusals';
import type { Reply } from '../../reply';
import { JournalReads } from '../../../core/history/journal-reads';
import { countWatcher } from '../kv/watchers/watching-clients';
import type { CatalogApiOptions } from '../../../wiring/options';
import { CLOCK, LOGGER, OPTIONS, RANDOM, STATE } from '../../../wiring/tokens';
import { noteWatch } from '../../../core/watch/watch-lacks';
import { stagedAt } from '../../../core/watch/watched-keys';
import { Watches } from '../../../core/watch/watches';
import { Connection, type ConnectionEvents } from './connection';
import { EventStream, type OpenTopic } from './event-stream';
import { SendQueue } from './send-queue';
import type { Topic } from './topic';

/** The heartbeats of many streams are spread over intervals of this length. Milliseconds. */
const TICK_MS = 100;
/** Between two looks for a leader. */
const STATUS_TICKS = 5;
/** With more streams, each has a heartbeat less often: this many take a tenth of the time. */
const BEATS_PER_TICK = 400;
/** At a shutdown, browsers connect again within this time, so that they do not come to the other servers all at once. Milliseconds. */
const RETRY_MS = 2_000;

/** Proxies must neither collect events nor compress them. */
const HEADERS: readonly string[] = [
  ...['Content-Type', 'text/event-stream', 'Cache-Control', 'no-cache, no-transform', 'X-Accel-Buffering', 'no'],
];
const GZIP_HEADERS: readonly string[] = [...HEADERS, 'Content-Encoding', 'gzip'];

export interface StreamRequest {
  readonly topics: readonly Topic[];
  /** The last revision that the client has seen; 0 for none. */
  readonly since: number;
  /** The history of `since`, or '' if the client knows none yet. Undefined if it does not ask for it. */
  readonly history: string | undefined;
  readonly heartbeatMs: number;
  /** The response ends when it has all changes so far. */
  readonly isOnce: boolean;
}

/** The event streams of this agent. */
@Injectable()
export class EventStreams implements BeforeApplicationShutdown {
  private readonly connections = new Set<Connection>();
  private readonly events: ConnectionEvents;
  private timer: Timer | undefined;
  private tick = 0;
  /** Without a leader nobody knows whether this agent is current, so it does not say so. */
  private hasLeader = true;

  constructor(
    @Inject(STATE) private readonly state: StateApi,
    private readonly watches: Watches,
    private readonly journal: JournalReads,
    private readonly leader: LeaderWatch,
    private readonly fence: Fence,
    @Inject(CLOCK) private readonly clock: Clock,
    @Inject(RANDOM) private readonly random: Random,
    @Inject(LOGGER) private readonly logger: Logger,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {
    const queue = new SendQueue(clock);
    this.events = { ready: (one) => queue.ready(one), reopen: (one) => void this.reopen(one) };
  }

  async open(call: Call, request: StreamRequest): Promise<Reply> {
    const { watches } = this;
    const { topics, history, heartbeatMs, isOnce } = request;
    // A revision of another history means nothing here.
    const since = history && history !== (watches.clusterHistory ?? history) ? 0 : request.since;
    if (isOnce) await this.lookForLeader();
    if (needsLeaderFor(watches.view, call.agentNode)) await this.fence.pass();
    const guard = await call.guard({ isFiltered: true, keys: keysOf(topics) });
    const { grant } = guard;
    enforceTopics(grant, topics);
    call.onClose(admitted(watches, grant));
    if (since > watches.view.revision) await watches.catchUp(since, call.signal);
    const opened = await this.opened(topics, guard);
    if (since > 0) for (const { watched } of opened) await watched.subject.recall(since);
    const stream = new EventStream(
      opened,
      since,
      history === undefined ? undefined : { known: history, current: () => watches.clusterHistory },
    );
    // With other rules, other values for some clients, or an earlier namespace of this name, the client has seen other rows.
    const { tables } = watches.view;
    const staged = keysOf(topics).length > 0 ? stagedAt(tables) : 0;
    const changedAt = Math.max(grant.changedAt ?? 0, staged, resumptionStart(tables, call.tenant));
    if (since > 0 && changedAt > since) stream.reset();
    const once = isOnce ? { hasLeader: this.hasLeader } : undefined;
    const connection = new Connection(stream, guard, Math.ceil(heartbeatMs / TICK_MS), this.events, once);
    this.add(connection);
    call.onClose(() => this.remove(connection));
    call.onClose(this.leader.add(() => connection.end(noClusterLeader().message, this.retryMs())));
    for (const { keyPrefix: name } of topics)
      if (name !== undefined) void countWatcher(watches.keyWatchers, call, { name, isPrefix: true });
    const isGzipped = acceptsGzip(call.header('accept-encoding'));
    return {
      status: 200,
      headers: isGzipped ? GZIP_HEADERS : HEADERS,
      body: { kind: 'live', begin: (response) => connection.begin(response, isGzipped) },
    };
  }

  /** Clients resume on another server. */
  beforeApplicationShutdown(): void {
    for (const connection of this.connections) connection.end('This agent is stopping', this.retryMs());
  }

  private retryMs(): number {
    return Math.round(this.random.next() * RETRY_MS);
  }

  private add(connection: Connection): void {
    this.connections.add(connection);
    // Many can come at once.
    connection.beatAt = this.tick + 1 + (this.connections.size % connection.beatTicks);
    this.timer ??= this.nextTick();
  }

  private remove(connection: Connection): void {
    this.connections.delete(connection);
    connection.close();
    if (this.connections.size > 0) return;
    this.timer?.cancel();
    this.timer = undefined;
  }

  /** The token or its policies have changed, or the values of some clients. */
  private async reopen(connection: Connection): Promise<void> {
    const topics = connection.stream.topics.map(({ topic }) => topic);
    connection.isReopening = true;
    let guard: TokenGuard | undefined;
    try {
      guard = await connection.guard.successor();
      enforceTopics(guard.grant, topics);
      // A canary value can change again while the topics are being opened.
      guard.watch(() => connection.changed());
      const opened = await this.opened(topics, guard);
      if (this.connections.has(connection)) connection.replace(opened, guard);
      else for (const { watched } of opened) watched.release();
    } catch (error) {
      connection.end(withLocalNames(messageOf(error)));
    } finally {
      if (guard !== connection.guard) guard?.release();
      connection.isReopening = false;
    }
  }

  private async opened(topics: readonly Topic[], { grant, caller }: TokenGuard): Promise<readonly OpenTopic[]> {
    const { accessor, authorizer } = grant;
    const { watches, journal, clock, logger } = this;
    const parts = { watches, journal, clock, logger };
    const { node, address } = caller.origin;
    const reader = { node, address, accessor };
    const opened: OpenTopic[] = [];
    try {
      for (const topic of topics)
        opened.push({
          topic,
          missing: topic.missing?.(authorizer),
          watched: await topic.open(parts, authorizer, reader),
        });
    } catch (error) {
      for (const { watched } of opened) watched.release();
      throw refused(error);
    }
    for (const { topic, missing } of opened) if (missing) noteWatch(grant, topic.needs, watches.view.tables);
    return opened;
  }

  private nextTick(): Timer {
    return this.clock.setTimer(TICK_MS, () => {
      this.timer = this.nextTick();
      if (this.tick++ % STATUS_TICKS === 0) void this.lookForLeader();
      this.beat();
    });
  }

  private async lookForLeader(): Promise<void> {
    try {
      this.hasLeader = (await this.state.status()).leaderAddress !== '';
    } catch {
      this.hasLeader = false;
    }
  }

  private beat(): void {
    const { stalledReaderMs: stalledMs = STALLED_READER_MS } = this.options.limits;
    const nowMs = this.clock.monotonicMs();
    const ticksMin = Math.ceil(this.connections.size / BEATS_PER_TICK);
    for (const connection of this.connections) {
      if (this.tick < connection.beatAt) continue;
      connection.beatAt = this.tick + Math.max(ticksMin, connection.beatTicks);
      connection.beat(nowMs, stalledMs, this.hasLeader);
    }
  }
}

const keysOf = (topics: readonly Topic[]): readonly StoredName[] => topics.flatMap(({ keyPrefix }) => keyPrefix ?? []);

function enforceTopics(grant: Grant, topics: readonly Topic[]): void {
  for (const { requires } of topics) if (requires) enforce(grant, requires);
}

function admitted(watches: Watches, grant: Grant): () => void {
  try {
    return watches.admit(grant);
  } catch (error) {
    throw refused(error);
  }
}

const refused = (error: unknown): unknown =>
  error instanceof ApiError && error.code === 'RESOURCE_EXHAUSTED'
    ? new HttpError(429, `Too many streams: ${error.message}`, { retryAfterS: 1, cause: error })
    : error;
