import { ownedBuffer, messageOf, type Clock, type Logger, type Random } from '@tribune/platform';
import { udpAnswersMax } from '@tribune/model';
import type { AnswerCache } from '../cache/answer-cache';
import type { DnsMetrics } from '../metrics';
import type { DnsSettings } from '../options';
import type { ResolverContext } from '../resolvers/context';
import type { Forwarder, Transport } from '../resolvers/forward/forwarder';
import type { Resolution } from '../resolvers/resolution';
import { resolve } from '../resolvers/resolve';
import type { StalenessLimit } from '../resolvers/staleness-limit';
import { emptyAnswer, encodeAnswer, type Answer, type AnswerSet } from '../wire/answer-set';
import { assemble, assembleRefusal, type ResponseLimits, type ResponseOptions } from '../wire/assemble';
import { HEADER_BYTES, RCODE, rcodeName, TYPE, typeName } from '../wire/codes';
import { textOf, type Name } from '../wire/name';
import { parseQuery, questionName, type BadQuery, type Query } from '../wire/query';
import { QueryClient } from '../resolvers/query/client';
import { compressed } from '../wire/compress';

export interface HandlerOptions {
  readonly snapshotWaitMs: number;
  readonly waitingMax: number;
}

export interface HandlerCollaborators {
  readonly context: () => ResolverContext;
  readonly cache: AnswerCache;
  readonly forwarder: Forwarder;
  readonly staleness: StalenessLimit;
  readonly random: Random;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: DnsMetrics;
  readonly signal: AbortSignal;
}

/** Largest DNS message over TCP, and in one UDP datagram. */
const TCP_BYTES_MAX = 65_535;
const UDP_BYTES_MAX = 65_535 - 68;
const UDP_BYTES_MIN = 512;

/** Types whose answers are cached: those that clients commonly ask for. */
const KEPT_TYPES: ReadonlySet<number> = new Set([TYPE.A, TYPE.AAAA, TYPE.SRV, TYPE.TXT, TYPE.ANY, TYPE.MX, 65]);

/** Answers a query. Most answers come from memory immediately; others wait for the catalog or a recursor. */
export class QueryHandler {
  private waiting = 0;

  constructor(
    private readonly options: HandlerOptions,
    private readonly collaborators: HandlerCollaborators,
  ) {}

  /** Never throws and never rejects; undefined means that nothing is sent. */
  handle(packet: Buffer, transport: Transport, sender = ''): Buffer | undefined | Promise<Buffer | undefined> {
    return this.collaborators.metrics.timed(() => this.handleNow(packet, transport, sender));
  }

  /** The answer for a client that has sent more queries than it may. */
  refuseAboveLimit(packet: Buffer): Buffer | undefined {
    const parsed = parseQuery(packet);
    if (parsed.kind === 'ignore') return this.ignore(parsed.reason);
    return this.refuse(
      parsed.kind === 'bad' ? parsed : refusalOf(packet, RCODE.REFUSED, 'rate limit exceeded', parsed),
    );
  }

  private handleNow(
    packet: Buffer,
    transport: Transport,
    sender: string,
  ): Buffer | undefined | Promise<Buffer | undefined> {
    let query: Query | undefined;
    try {
      const parsed = parseQuery(packet);
      if (parsed.kind === 'ignore') return this.ignore(parsed.reason);
      if (parsed.kind === 'bad') return this.refuse(parsed);
      query = parsed;
      if (query.type === TYPE.AXFR || query.type === TYPE.IXFR)
        return this.empty(query, transport, RCODE.NOTIMP, 'zone transfer');
      const cached = this.collaborators.cache.get(query.key, query.type);
      if (cached) return this.send(query, transport, cached.set, cached.reason);
      return this.answer(query, transport, new QueryClient(sender, query.edns?.clientSubnet));
    } catch (thrown) {
      return this.fail(packet, thrown, query);
    }
  }

  private answer(query: Query, transport: Transport, client: QueryClient): Buffer | Promise<Buffer | undefined> {
    const resolution = this.resolve(query, client);
    if (resolution.kind === 'awaited' || resolution.kind === 'foreign')
      return this.answerLater(query, transport, client, resolution);
    return this.finish(query, transport, client, resolution);
  }

  private resolve(query: Query, client: QueryClient): Resolution {
    // A cached answer keeps the name.
    const name = ownedBuffer(lowerCaseName(query));
    const [question, context] = [
      { name, type: query.type },
      { ...this.collaborators.context(), client },
    ];
    const { staleMsMax } = context.settings;
    return staleMsMax === undefined
      ? resolve(question, context)
      : this.collaborators.staleness.resolve(question, context, staleMsMax);
  }

  private finish(
    query: Query,
    transport: Transport,
    client: QueryClient,
    resolution: Exclude<Resolution, { kind: 'awaited' | 'foreign' }>,
  ): Buffer {
    if (resolution.kind === 'failed') return this.empty(query, transport, RCODE.SERVFAIL, resolution.reason);
    const { settings } = this.collaborators.context();
    const set = encodeAnswer(lowerCaseName(query), resolution.answer, !settings.disableCompression);
    if (resolution.sources && KEPT_TYPES.has(query.type)) {
      const { sources, reason } = resolution;
      this.collaborators.cache.put(query.key, query.type, { set, sources, reason });
    }
    return this.send(set.rcode === RCODE.NOERROR ? client.scoped(query) : query, transport, set, resolution.reason);
  }

  private async answerLater(
    query: Query,
    transport: Transport,
    client: QueryClient,
    resolution: Extract<Resolution, { kind: 'awaited' | 'foreign' }>,
  ): Promise<Buffer | undefined> {
    const isRefused = resolution.kind === 'foreign' && this.collaborators.context().settings.recursors.length === 0;
    if (isRefused)
      return this.empty(
        query,
        transport,
        RCODE.REFUSED,
        'name outside the served domains, no recursors configured',
        false,
      );
    if (this.waiting >= this.options.waitingMax)
      return this.empty(query, transport, RCODE.SERVFAIL, 'too many waiting queries');
    const { clock, metrics } = this.collaborators;
    const startedMs = clock.monotonicMs();
    this.waiting++;
    // The socket reuses the packet's memory, so a query that waits needs a copy.
    const kept = { ...query, packet: Buffer.from(query.packet) };
    try {
      return await this.awaitAnswer(kept, transport, client, resolution);
    } catch (thrown) {
      return this.fail(kept.packet, thrown, kept);
    } finally {
      this.waiting--;
      metrics.waited((clock.monotonicMs() - startedMs) / 1000);
    }
  }

  /** Resolves again whenever data has arrived; a chain of aliases may need this several times. */
  private async awaitAnswer(
    query: Query,
    transport: Transport,
    client: QueryClient,
    first: Resolution,
  ): Promise<Buffer | undefined> {
    const deadlineMs = this.collaborators.clock.monotonicMs() + this.options.snapshotWaitMs;
    let resolution = first;
    while (resolution.kind === 'awaited') {
      const arrived = await this.before(deadlineMs, resolution.until);
      if (!arrived || this.collaborators.signal.aborted)
        return this.empty(query, transport, RCODE.SERVFAIL, 'timeout while waiting for the catalog');
      resolution = this.resolve(query, client);
    }
    return resolution.kind === 'foreign'
      ? this.forward(query, transport)
      : this.finish(query, transport, client, resolution);
  }

  private before(deadlineMs: number, until: Promise<unknown>): Promise<boolean> {
    const { clock, signal } = this.collaborators;
    return new Promise((resolve) => {
      const timer = clock.setTimer(Math.max(0, deadlineMs - clock.monotonicMs()), () => settle(false));
      const abort = (): void => settle(false);
      signal.addEventListener('abort', abort, { once: true });
      function settle(arrived: boolean): void {
        timer.cancel();
        signal.removeEventListener('abort', abort);
        resolve(arrived);
      }
      void until.then(() => settle(true));
    });
  }

  private async forward(query: Query, transport: Transport): Promise<Buffer | undefined> {
    const { forwarder, signal, metrics } = this.collaborators;
    const answer = await forwarder.forward(query.packet, transport, signal);
    if (!answer) return this.empty(query, transport, RCODE.SERVFAIL, 'no recursor answered', false);
    metrics.answered(answer[3]! & 0xf, query.type);
    return this.collaborators.context().settings.disableCompression ? answer : compressed(answer, query.nameEnd);
  }

  /** An answer without records. */
  private empty(
    query: Query,
    transport: Transport,
    rcode: Answer['rcode'],
    reason: string,
    authoritative = true,
  ): Buffer {
    const set = encodeAnswer(questionName(query), emptyAnswer(rcode), true);
    return this.send(query, transport, set, reason, authoritative && rcode !== RCODE.SERVFAIL);
  }

  private send(
    query: Query,
    transport: Transport,
    set: AnswerSet,
    reason: string | undefined,
    authoritative = true,
  ): Buffer {
    const { random, metrics, clock } = this.collaborators;
    const { settings } = this.collaborators.context();
    const options = {
      recursionAvailable: settings.recursors.length > 0,
      truncate: truncationOf(query, transport, settings),
      authoritative,
    };
    const limits = limitsOf(query, transport, settings);
    const response = assemble(set, query, limits, options, random, Math.floor(clock.wallMs() / 1000));
    metrics.answered(set.rcode, query.type);
    if (this.logsQueries()) this.log(query, transport, set, reason);
    return response;
  }

  /** A log line costs more than an answer. */
  private logsQueries(): boolean {
    const { logger } = this.collaborators;
    return logger.reaches === undefined || logger.reaches('debug');
  }

  private log(query: Query, transport: Transport, set: AnswerSet, reason: string | undefined): void {
    this.collaborators.logger.debug('query', {
      name: textOf(questionName(query)),
      type: typeName(query.type),
      transport,
      rcode: rcodeName(set.rcode),
      answers: set.groups.length,
      ...(reason === undefined ? {} : { reason }),
    });
  }

  private refuse(bad: BadQuery): Buffer {
    const { metrics, logger } = this.collaborators;
    metrics.answered(bad.rcode, 0);
    if (this.logsQueries()) logger.debug('bad query', { rcode: rcodeName(bad.rcode), reason: bad.reason });
    const recursionAvailable = this.collaborators.context().settings.recursors.length > 0;
    return assembleRefusal(bad, { recursionAvailable, truncate: 'never', authoritative: false });
  }

  private ignore(reason: string): undefined {
    this.collaborators.metrics.ignored(reason);
    return undefined;
  }

  /** An unexpected error fails this query only. */
  private fail(packet: Buffer, thrown: unknown, query?: Query): Buffer {
    this.collaborators.metrics.handlerFailed();
    this.collaborators.logger.error('query failed', { error: messageOf(thrown) });
    return assembleRefusal(refusalOf(packet, RCODE.SERVFAIL, '', query), {
      recursionAvailable: false,
      truncate: 'never',
      authoritative: false,
    });
  }
}

function refusalOf(packet: Buffer, rcode: BadQuery['rcode'], reason: string, query?: Query): BadQuery {
  const [id, flags] = [packet.readUInt16BE(0), packet.readUInt16BE(2)];
  const asked = query && { question: packet.subarray(HEADER_BYTES, query.nameEnd + 4), edns: query.edns };
  return { kind: 'bad', id, flags, rcode, reason, ...asked };
}

/** A client needs only some of the addresses, but it takes SRV records for the list of all instances. */
function truncationOf(
  query: Query,
  transport: Transport,
  { enableTruncate }: DnsSettings,
): ResponseOptions['truncate'] {
  if (enableTruncate !== undefined) return enableTruncate ? 'always' : 'never';
  return query.type === TYPE.SRV && transport !== 'tcp' ? 'whenFull' : 'never';
}

function limitsOf(query: Query, transport: Transport, settings: DnsSettings): ResponseLimits {
  if (transport === 'tcp') return { bytes: TCP_BYTES_MAX, answers: Infinity };
  const bytes = Math.min(Math.max(query.edns?.udpSize ?? 0, UDP_BYTES_MIN), UDP_BYTES_MAX);
  return { bytes, answers: bytes === UDP_BYTES_MIN ? udpAnswersMax(settings.udpAnswerLimit) : Infinity };
}

/** Cached answers are used for all spellings of a name, so they must not contain that of the first client. */
const lowerCaseName = ({ key }: Query): Name => Buffer.from(key, 'latin1');
