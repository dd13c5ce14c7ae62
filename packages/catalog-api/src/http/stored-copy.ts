import { COPIED_BYTES_MAX, type KeptAnswer, type OutageCopy } from '@tribune/pipeline/forwarding';
import { encodeJson, parseGoDuration } from '@tribune/http-api';
import { keyOf } from '@tribune/pipeline';
import { ownedBuffer } from '@tribune/platform';
import { isDiscoveryTopic, noServer, type Forwarded, type Recalled, type StoredAnswers } from '@tribune/replica';
import { acceptedAgeS } from './cache-control';
import type { Call } from './call';
import { acceptsGzip } from './gzip';
import { encodedLength, type Reply } from './reply';

const NOT_IN_KEY: ReadonlySet<string> = new Set(['index', 'wait', 'token', 'stale', 'max_stale', 'cached']);
/** A body of this length is `null`, or an empty list or map. */
const EMPTY_BYTES_MAX = 'null\n'.length;

type Request = Pick<Call, 'method' | 'query' | 'reach' | 'route' | 'tail'>;

/** Executing a prepared query counts. */
const isDiscovery = ({ method, reach, route, tail }: Request): boolean =>
  method === 'GET' && (reach.isDiscovery || (route === '/v1/query/' && tail.endsWith('/execute')));

/** Returns whether a request is for discovery, and accepts an old response. */
export const acceptsStored = (request: Request): boolean =>
  isDiscovery(request) && ['stale', 'max_stale', 'cached'].some((name) => request.query.has(name));

/** Returns whether a read of an agent without ACLs needs rows that are never stored, such as configuration entries. */
export const lacksStoredRows = (call: Call): boolean =>
  call.reach.isDiscovery
    ? call.topics?.every(isDiscoveryTopic) === false
    : call.isRead && call.atAgent === 'withoutAcls';

/** A prepared query can sort by the address of its client, so each client has responses of its own. */
export const storedRequestOf = (call: Call): string =>
  keyOf(
    call,
    'client',
    JSON.stringify([call.query.canonical(NOT_IN_KEY), acceptsGzip(call.header('accept-encoding'))]),
  );

/** Connects a request that a client agent passes on with its stored answers. */
export class StoredCopy implements OutageCopy {
  readonly isAccepted: boolean;
  private readonly question: Forwarded;
  private readonly revision: number;
  /** It is a discovery request that accepts an old response. */
  private readonly isDurable: boolean;

  /** Returns undefined for a request that the stored answers do not concern. Throws if `down_policy` refuses the token. */
  static of(stored: StoredAnswers, call: Call): StoredCopy | undefined {
    const isCached = call.isRead && call.query.has('cached');
    if (isCached) stored.keepToken(call.caller);
    return isCached || (stored.hasDiscovery && isDiscovery(call)) ? new StoredCopy(stored, call, isCached) : undefined;
  }

  private constructor(
    private readonly stored: StoredAnswers,
    private readonly call: Call,
    /** The copy also replaces a server's error. */
    private readonly isCached: boolean,
  ) {
    const topics = (isDiscovery(call) && call.topics?.filter(isDiscoveryTopic)) || [];
    const merged = call.query.has('merge-central-config') ? { connect: call.route.endsWith('/connect/') } : undefined;
    this.question = { secret: call.caller.token, request: storedRequestOf(call), topics, list: call.path, merged };
    this.revision = stored.revision;
    this.isDurable = stored.hasDiscovery && acceptsStored(call);
    // The client of a blocking query would repeat it at once.
    this.isAccepted = (isCached || this.isDurable) && !(Number(call.query.get('index')) > 0);
  }

  /** Waits while an outage is only suspected. Rejects if the request could only wait for servers that are known to be away. */
  untilDecided(): Promise<void> | undefined {
    const { stored, question } = this;
    if (!this.isDurable || !stored.outage.isSuspected) return undefined;
    return stored.areNeeded(question).then((areNeeded) => {
      if (areNeeded && !this.accepted(stored.recall(question))) throw noServer();
    });
  }

  isPreferred(): boolean {
    const { outage } = this.stored;
    return this.isCached ? outage.isSuspected : outage.hasBegun;
  }

  /** A rebuilt cluster lacks everything until its restore, which must not erase the stored response of the former one. */
  untilAttributed({ head: { statusCode }, body }: KeptAnswer): Promise<void> | undefined {
    const { stored, question } = this;
    const isAbsent = statusCode === 404 || (statusCode === 200 && body.length <= EMPTY_BYTES_MAX);
    return isAbsent && !stored.outage.knowsCluster && stored.hasResponse(question)
      ? stored.outage.untilClusterIsKnown()
      : undefined;
  }

  replaces({ head: { statusCode = 500 }, body }: KeptAnswer): boolean {
    if (statusCode >= 500) return true;
    const isLacking = statusCode !== 200 || body.length <= EMPTY_BYTES_MAX;
    return isLacking && this.isDurable && this.stored.former?.peek(this.question) !== undefined;
  }

  recall(): ReturnType<OutageCopy['recall']> {
    const { stored, question } = this;
    return this.accepted(
      this.isCached || stored.outage.isSuspected ? stored.peek(question) : stored.former?.peek(question),
    );
  }

  keep({ statusCode, statusMessage, rawHeaders }: KeptAnswer['head'], given?: Buffer): void {
    const { stored, question } = this;
    if (statusCode === 404 || (statusCode === 200 && !given)) stored.dropResponse(question);
    const isEmpty = given !== undefined && given.length <= EMPTY_BYTES_MAX;
    if (statusCode !== 200 || (isEmpty && stored.former?.peek(question))) return;
    if (!isEmpty) stored.former?.end(question);
    const index = indexIn(rawHeaders);
    // An empty list is the response to every name that a client invents, so in the file it only replaces another response.
    const isVolatile = isEmpty || !(this.isDurable || (stored.hasDiscovery && question.topics.length > 0));
    stored.noteGiven(question, index, !isVolatile);
    if (!given || (isVolatile && !this.isCached && !stored.hasResponse(question))) return;
    const encode = encoder({ statusCode, statusMessage, rawHeaders }, ownedBuffer(given));
    const revision = Math.max(index, Math.min(this.revision, stored.revision));
    stored.record(question, { encode, revision, bytes: given.length, isVolatile })?.end();
  }

  /** Takes a response that this agent has computed. */
  keepOwn(reply: Reply): void {
    const { status, headers, body } = reply;
    // The result of a prepared query only replaces a stored one, and is not encoded in vain.
    if (body.kind === 'json' && !this.isCached && !this.stored.hasResponse(this.question)) return;
    const bytes = encodedLength(reply) <= COPIED_BYTES_MAX ? bytesOf(reply, this.call) : undefined;
    const rawHeaders = [...headers, 'Content-Length', String(bytes?.length)];
    this.keep({ statusCode: status, rawHeaders }, bytes);
  }

  private accepted(found: Recalled | undefined): ReturnType<OutageCopy['recall']> {
    const { call } = this;
    const limitMs = Math.min(
      acceptedAgeS(call) * 1000,
      (parseGoDuration(call.query.get('max_stale')) || Infinity) / 1e6,
    );
    if (!this.isAccepted || typeof found?.value !== 'string' || found.ageMs > limitMs) return undefined;
    return { answer: decode(found.value, found.ageMs), ageS: Math.floor(found.ageMs / 1000) };
  }
}

function bytesOf({ body }: Reply, { layout }: Call): Buffer | undefined {
  if (body.kind === 'shared') return Buffer.from(body.bytes.bytes);
  return body.kind === 'json' ? Buffer.from(encodeJson(body.value, layout)) : undefined;
}

function indexIn(rawHeaders: readonly string[]): number {
  const at = rawHeaders.findIndex((name, place) => place % 2 === 0 && name.toLowerCase() === 'x-consul-index');
  return at < 0 ? 0 : Number(rawHeaders[at + 1]);
}

const encoder = (head: KeptAnswer['head'], body: Buffer) => (): string =>
  JSON.stringify([head, body.toString('base64')]);

function decode(text: string, ageMs: number): KeptAnswer {
  const [head, body] = JSON.parse(text) as [KeptAnswer['head'], string];
  const current = new Map([
    ['x-consul-knownleader', 'false'],
    ['x-consul-lastcontact', String(Math.round(ageMs))],
  ]);
  const rawHeaders = head.rawHeaders.map(
    (one, at, all) => (at % 2 === 1 && current.get(all[at - 1]!.toLowerCase())) || one,
  );
  return { head: { ...head, rawHeaders }, body: Buffer.from(body, 'base64') };
}
