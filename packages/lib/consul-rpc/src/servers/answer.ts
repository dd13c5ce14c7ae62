import type { IncomingMessage, OutgoingHttpHeaders } from 'node:http';
import { quoteGo } from '@tribune/http-api';
import { percentDecode, Query } from '@tribune/platform/http';
import type { Tenancy } from '@tribune/tenancy';
import { forwardedKeyLimits } from '@tribune/protocol';
import type { Meta } from '../structures/read-options';
import { accessOperations } from './access-operations';
import { catalogOperations } from './catalog-operations';
import { entryOperations } from './entry-operations';
import { keyOperations } from './key-operations';
import { Refusal } from './operation';
import { reads } from './reads';
import { RemoteError, type RemoteCalls } from './remote-calls';
import { replicationOperations } from './replication';

/** A request of the HTTP API to a datacenter of Consul. */
export interface Asked extends Tenancy {
  /** What the path ends with: a name. */
  readonly name: string;
  readonly query: Query;
  readonly token: string;
  /** The names in `query`. */
  readonly parameters: readonly string[];
  /** The agent at which the client has asked. */
  readonly agent: string;
  /** That agent's `kv_max_value_size`. */
  readonly valueBytesMax: number;
  readonly bytes: Buffer;
  /** The same as text. */
  readonly body: string;
}

/** How a request is answered: by one call, and with the JSON, text or bytes of its result. */
export type Read = (asked: Asked, at: RemoteDatacenter) => Promise<readonly [Meta, string | Buffer | undefined]>;

export interface RemoteDatacenter {
  readonly calls: RemoteCalls;
  readonly datacenter: string;
  readonly signal: AbortSignal;
  /** The position of the switch in this datacenter, whose API the response belongs to. */
  readonly hasTenants: boolean;
}

interface Answer {
  readonly status: number;
  readonly headers: OutgoingHttpHeaders;
  readonly body: string | Buffer;
}

/** The agent that was asked can have higher limits. */
const LIMITS = { kvMaxValueSize: 512 << 10, txnMaxReqLen: 1 << 20, allowsAnyKey: false, allowsUnprintable: false };

/** Rejects when the connection to the server is lost. */
export async function answerTo(request: IncomingMessage, at: RemoteDatacenter): Promise<Answer> {
  const [path = '', parameters = ''] = (request.url ?? '').split(/\?(.*)/s);
  const found = readFor(request.method ?? 'GET', path);
  if (!found) return refused(501, notOffered(at.datacenter));
  try {
    const { kvMaxValueSize, txnMaxReqLen } = forwardedKeyLimits(request.headers, LIMITS);
    const bytes = await bodyOf(request, Math.max(kvMaxValueSize, txnMaxReqLen, LIMITS.txnMaxReqLen));
    const asked = {
      ...found,
      query: Query.parse(parameters) ?? Query.EMPTY,
      parameters: [...new URLSearchParams(parameters).keys()],
      token: tokenOf(request),
      agent: String(request.headers['x-tribune-agent'] ?? ''),
      hasTenants: at.hasTenants,
      valueBytesMax: kvMaxValueSize,
      bytes,
      body: bytes.toString(),
    };
    const [meta, body] = await found.read(asked, at);
    return body === undefined
      ? { status: 404, headers: headersOf(meta), body: '' }
      : { status: 200, headers: { ...headersOf(meta), ...typeOf(body) }, body };
  } catch (error) {
    if (error instanceof Refusal) return refused(error.status, error.message);
    if (error instanceof RemoteError) return refused(statusOf(error.message), error.message);
    throw error;
  }
}

/** Each has one part in braces at most, which can be absent. The first that matches is taken. */
const OPERATIONS = Object.entries({
  ...reads,
  ...keyOperations,
  ...catalogOperations,
  ...accessOperations,
  ...entryOperations,
  ...replicationOperations,
}).map(([operation, read]) => [new RegExp(`^${operation.replace(/\/\{\w+\}/, '(?:/(.*))?')}$`, 's'), read] as const);

function readFor(method: string, path: string): { readonly read: Read; readonly name: string } | undefined {
  for (const [operation, read] of OPERATIONS) {
    const found = operation.exec(`${method} ${path}`);
    if (!found) continue;
    const name = found[1] ?? '';
    return { read, name: percentDecode(name)?.text ?? name };
  }
  return undefined;
}

const notOffered = (datacenter: string): string =>
  `Datacenter ${quoteGo(datacenter)} is run by Consul, and Tribune does not pass this request on: ask one of its own agents`;

const refused = (status: number, text: string): Answer => ({
  ...{ status, body: text },
  headers: { 'Content-Type': 'text/plain; charset=utf-8' },
});

function statusOf(text: string): number {
  if (/Permission denied|ACL not found/.test(text)) return 403;
  return text.includes('rate limit exceeded') ? 429 : 500;
}

const headersOf = ({ Index = 1, KnownLeader, LastContact = 0, ResultsFilteredByACLs }: Meta): OutgoingHttpHeaders => ({
  'X-Consul-Index': String(Index),
  'X-Consul-Knownleader': String(KnownLeader === true),
  'X-Consul-Lastcontact': String(Math.floor(LastContact / 1e6)),
  ...(ResultsFilteredByACLs && { 'X-Consul-Results-Filtered-By-Acls': 'true' }),
});

const typeOf = (body: string | Buffer): OutgoingHttpHeaders => ({
  'Content-Type': typeof body === 'string' ? 'application/json' : 'application/octet-stream',
});

const tokenOf = ({ headers }: IncomingMessage): string => String(headers['x-consul-token'] ?? '');

async function bodyOf(request: IncomingMessage, bytesMax: number): Promise<Buffer> {
  const pieces: Buffer[] = [];
  let length = 0;
  for await (const piece of request as AsyncIterable<Buffer>) {
    length += piece.length;
    if (length <= bytesMax) pieces.push(piece);
  }
  if (length > bytesMax) throw new Refusal(413, `Request body(${length} bytes) too large, max size: ${bytesMax} bytes`);
  return Buffer.concat(pieces);
}
