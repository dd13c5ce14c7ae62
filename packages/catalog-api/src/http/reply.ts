import type { ServerResponse } from 'node:http';
import type { Guarded, Settled } from '@tribune/pipeline';
import type { EncodedAnswer } from './encoded-answer';

/** The answer of a route. {@link writeReply} adds `Vary`, the length, gzip, indentation and configured headers. */
export interface Reply {
  readonly status: number;
  /** Names, in Go's canonical spelling, and values alternate. */
  readonly headers: readonly string[];
  readonly body: ReplyBody;
}

/** What a handler returns: a reply, a blocking query that waits, or the decision that a server must answer. */
export type Answering = Settled<Reply>;

export type ReplyBody =
  | { readonly kind: 'none' }
  /** Encoded when it is sent. */
  | { readonly kind: 'json'; readonly value: unknown }
  /** Encoded. A string is sent as UTF-8. */
  | { readonly kind: 'bytes'; readonly bytes: string | Buffer }
  /** Encoded and shared by many requests, with its compressed form. */
  | { readonly kind: 'shared'; readonly bytes: SharedBody }
  /** Sent as it arrives, until the client disconnects. */
  | { readonly kind: 'stream'; readonly chunks: Guarded<string | Uint8Array> }
  /** Sent after the headers by `begin`, which asks its guard before each write, and watches how fast the client reads. Takes less memory than a stream. */
  | { readonly kind: 'live'; readonly begin: (response: ServerResponse) => void };

/** An encoded body for many requests. Short ones are strings, which Node sends in one write with the headers. */
export interface SharedBody {
  readonly bytes: string | Buffer;
  readonly byteLength: number;
  /** A promise while another thread compresses it. */
  gzipped: SharedBody | Promise<SharedBody> | undefined;
  last?: SentReply;
}

/** The last response with a shared body. */
interface SentReply {
  readonly status: number;
  /** The headers of every endpoint, and those of this reply. */
  readonly before: readonly string[];
  readonly headers: readonly string[];
  /** Created when the same reply is sent again. */
  encoded?: EncodedAnswer;
}

/** Returns the length of a body that is encoded already, and 0 for any other. */
export const encodedLength = ({ body }: Reply): number =>
  body.kind === 'shared' ? body.bytes.byteLength : body.kind === 'bytes' ? body.bytes.length : 0;

const JSON_TYPE: readonly string[] = ['Content-Type', 'application/json'];
/** As in Consul, where handlers do not set a type. */
const EMPTY_TYPE: readonly string[] = ['Content-Type', 'application/json; charset=utf-8'];
const TEXT_TYPE: readonly string[] = ['Content-Type', 'text/plain; charset=utf-8'];
const NONE = { kind: 'none' } as const;

export function json(value: unknown, headers: readonly string[] = [], status = 200): Reply {
  const type = status === 409 ? EMPTY_TYPE : JSON_TYPE;
  return { status, headers: headers.length === 0 ? type : [...type, ...headers], body: { kind: 'json', value } };
}

export function text(status: number, sentence: string, headers: readonly string[] = []): Reply {
  return { status, headers: [...TEXT_TYPE, ...headers], body: { kind: 'bytes', bytes: sentence } };
}

/** No body. Consul sets the type also here. */
export function empty(status: number, headers: readonly string[] = []): Reply {
  return { status, headers: status === 200 ? [...EMPTY_TYPE, ...headers] : headers, body: NONE };
}

export function bytes(
  contentType: string,
  body: string | Buffer,
  headers: readonly string[] = [],
  status = 200,
): Reply {
  return { status, headers: ['Content-Type', contentType, ...headers], body: { kind: 'bytes', bytes: body } };
}

export function stream(
  contentType: string,
  chunks: Guarded<string | Uint8Array>,
  headers: readonly string[] = [],
): Reply {
  return { status: 200, headers: ['Content-Type', contentType, ...headers], body: { kind: 'stream', chunks } };
}
