import type { Random } from '@tribune/platform';
import type { Endpoint } from '../core/messages';
import type { TimerQueue } from '../core/timer-queue';
import { answerKeyQuery, fittingAnswer, type KeyStore } from './key-operations';
import { LamportClock } from './lamport-clock';
import type { SerfMembers } from './serf-members';
import { CONFLICT_QUERY, ConflictVote, decodeConflictAnswer, encodeConflictAnswer } from './name-conflict';
import { QueryBuffer, type QueryListener } from './query-buffer';
import { encodeSerf } from './serf-codec';
import type { SerfConfig } from './serf-config';
import type { QueryFilter, QueryMessage, QueryResponse } from './serf-messages';

/** Queries with this prefix are serf's own; they are not delivered to users. */
const INTERNAL_PREFIX = '_serf_';
/** First serf protocol that understands relayed responses. */
const RELAY_PROTOCOL = 5;
const ID_LIMIT = 2 ** 31;
const DAY_MS = 86_400_000;

export interface QueryOptions {
  readonly name: string;
  readonly payload: Uint8Array;
  readonly filters?: readonly QueryFilter[];
  readonly wantsAck?: boolean;
  /** Number of other members that relay a copy of each answer, against packet loss. */
  readonly relayFactor?: number;
  /** Default: gossip interval × queryTimeoutMult × ceil(log10(n + 1)). */
  readonly timeoutMs?: number;
}

interface Collaborators {
  readonly members: SerfMembers;
  readonly timers: TimerQueue;
  readonly random: Random;
  readonly keys: KeyStore | undefined;
  readonly matches: (expression: string, text: string) => boolean;
  /** A user query addressed to this member. It is already acknowledged; `answer` answers it. */
  readonly asked: (query: QueryMessage) => void;
  /** Another member asks who has the name of this one. */
  readonly claimed: () => void;
  readonly send: (to: Endpoint, body: Uint8Array) => void;
  readonly broadcast: (body: Uint8Array) => void;
}

/** Sends queries to the pool, and receives and answers those of other members. */
export class QueryHandler {
  readonly clock = new LamportClock();
  private readonly buffer: QueryBuffer;
  private queriesFrom = 0;

  constructor(
    private readonly config: SerfConfig,
    private readonly collaborators: Collaborators,
  ) {
    this.buffer = new QueryBuffer(config.queryBuffer, collaborators.timers);
  }

  ignoreBefore(ltime: number): void {
    this.queriesFrom = Math.max(this.queriesFrom, ltime);
  }

  defaultTimeoutMs(): number {
    const scale = Math.ceil(Math.log10(this.collaborators.members.size + 1));
    return this.config.gossipIntervalMs * this.config.queryTimeoutMult * Math.max(1, scale);
  }

  /** Returns why the query was not sent. */
  ask(self: Endpoint, options: QueryOptions, nowMs: number, listener: QueryListener): string | undefined {
    if (this.buffer.openCount >= this.config.openQueriesMax) return 'too many queries are open';
    const query: QueryMessage = {
      kind: 'query',
      ltime: this.clock.time,
      id: this.collaborators.random.integer(ID_LIMIT),
      source: { host: self.host, port: self.port, name: this.config.name },
      filters: options.filters ?? [],
      wantsAck: options.wantsAck ?? false,
      noBroadcast: false,
      relayFactor: options.relayFactor ?? 0,
      timeoutMs: options.timeoutMs ?? this.defaultTimeoutMs(),
      name: options.name,
      payload: options.payload,
    };
    const body = encodeSerf(query);
    if (body.length > this.config.queryBytesMax) return `query exceeds limit of ${this.config.queryBytesMax} bytes`;
    this.buffer.ask(query, nowMs + query.timeoutMs, listener);
    this.receive(query);
    this.collaborators.broadcast(body);
    return undefined;
  }

  /** Ends this member's own queries, whose timers no longer fire once it has stopped. */
  closeAll(): void {
    this.buffer.closeAll();
  }

  answered(response: QueryResponse): void {
    this.buffer.answered(response);
  }

  /** True when the query must be rebroadcast. */
  receive(query: QueryMessage): boolean {
    this.clock.witness(query.ltime);
    if (query.ltime < this.queriesFrom || query.timeoutMs > DAY_MS) return false;
    if (!this.buffer.admit(query, this.clock.time)) return false;
    if (this.isMeant(query)) this.serve(query);
    return !query.noBroadcast;
  }

  /** Asks all members for the address of this member's name; `lost` is called when most of them know another one. */
  resolveConflict(self: Endpoint, nowMs: number, lost: () => void): void {
    const vote = new ConflictVote(self);
    const payload = Buffer.from(this.config.name);
    this.ask(self, { name: CONFLICT_QUERY, payload }, nowMs, {
      responded: (_from, answer) => {
        const believed = decodeConflictAnswer(answer);
        if (believed) vote.add(believed);
      },
      closed: () => {
        if (!vote.isWon) lost();
      },
    });
  }

  private isMeant({ filters }: QueryMessage): boolean {
    if (!filters) return false;
    const { members, matches } = this.collaborators;
    const tags = members.get(this.config.name)?.tags ?? {};
    return filters.every((filter) =>
      filter.kind === 'nodes'
        ? filter.nodes.includes(this.config.name)
        : matches(filter.expression, tags[filter.tag] ?? ''),
    );
  }

  /** Why the answer was not sent. serf limits the size of responses. */
  answer(query: QueryMessage, payload: Uint8Array): string | undefined {
    if (!this.fits(query, payload)) return `response exceeds limit of ${this.config.queryResponseBytesMax} bytes`;
    this.respond(query, false, payload);
    return undefined;
  }

  private serve(query: QueryMessage): void {
    if (query.wantsAck) this.respond(query, true, new Uint8Array());
    if (!query.name.startsWith(INTERNAL_PREFIX)) return this.collaborators.asked(query);
    const payload = this.internalAnswer(query);
    if (payload) this.respond(query, false, payload);
  }

  private internalAnswer(query: QueryMessage): Uint8Array | undefined {
    if (query.name === CONFLICT_QUERY) {
      const name = Buffer.from(query.payload).toString('utf8');
      return name === this.config.name
        ? void this.collaborators.claimed()
        : encodeConflictAnswer(this.collaborators.members.get(name));
    }
    const answer = answerKeyQuery(query.name, query.payload, this.collaborators.keys);
    return answer && fittingAnswer(answer, (encoded) => this.fits(query, encoded));
  }

  private fits(query: QueryMessage, payload: Uint8Array): boolean {
    return encodeSerf(this.response(query, false, payload)).length <= this.config.queryResponseBytesMax;
  }

  private response({ ltime, id }: QueryMessage, isAck: boolean, payload: Uint8Array): QueryResponse {
    return { kind: 'queryResponse', ltime, id, from: this.config.name, isAck, payload };
  }

  private respond(query: QueryMessage, isAck: boolean, payload: Uint8Array): void {
    const response = this.response(query, isAck, payload);
    if (query.source.name === this.config.name) return this.answered(response);
    const body = encodeSerf(response);
    if (body.length > this.config.queryResponseBytesMax) return;
    this.collaborators.send(query.source, body);
    this.relay(query, body);
  }

  private relay({ relayFactor, source }: QueryMessage, response: Uint8Array): void {
    const { members, random, send } = this.collaborators;
    if (relayFactor === 0 || members.size < relayFactor + 1) return;
    const body = encodeSerf({ kind: 'relay', to: source, name: source.name, body: response });
    if (body.length > this.config.queryResponseBytesMax) return;
    const helpers = members
      .all()
      .filter(
        ({ name, status, delegateMax }) =>
          status === 'alive' && delegateMax >= RELAY_PROTOCOL && name !== this.config.name,
      );
    for (let i = 0; i < relayFactor && helpers.length > 0; i++) {
      const [helper] = helpers.splice(random.integer(helpers.length), 1);
      send({ host: helper!.address, port: helper!.port }, body);
    }
  }
}
