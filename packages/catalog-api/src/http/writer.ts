import type { ServerResponse } from 'node:http';
import type { Account } from '@tribune/client-limits';
import { encodeJson, type JsonLayout } from '@tribune/http-api';
import { chain } from '@tribune/pipeline';
import { firstEvent, ownedBuffer } from '@tribune/platform';
import { cutOffWhenStalled, endBody } from '@tribune/platform/http';
import type { Reply, SharedBody } from './reply';
import { compress, GZIP_BYTES_MIN } from './gzip';
import { EncodedAnswer } from './encoded-answer';

export interface WriteStyle {
  readonly layout: JsonLayout;
  readonly gzip: boolean;
  /** It pays for the compression. */
  readonly account?: Account | undefined;
  /** Headers before those of the reply: names and values alternate. */
  readonly headers: readonly string[];
  /** A client that reads nothing for this time is cut off. Milliseconds. */
  readonly stalledMs: number;
}

const GZIPPED: readonly string[] = ['Content-Encoding', 'gzip'];
const AS_IT_IS: readonly string[] = [];

/** The answer to most writes. */
const YES_OR_NO: ReadonlyMap<unknown, SharedBody> = new Map(
  [true, false].map((value) => {
    const bytes = encodeJson(value);
    return [value, { bytes, byteLength: Buffer.byteLength(bytes), gzipped: undefined }];
  }),
);

/** Sends a reply. Only streams and the compression of large bodies are asynchronous. */
export function writeReply(response: ServerResponse, reply: Reply, style: WriteStyle): void | Promise<void> {
  const { body } = reply;
  switch (body.kind) {
    case 'none':
      return end(response, reply, style, '', 0);
    case 'json': {
      const known = style.layout === 'pretty' ? undefined : YES_OR_NO.get(body.value);
      if (known) return endShared(response, reply, style, known);
      return writeBytes(response, reply, style, encodeJson(body.value, style.layout));
    }
    case 'bytes':
      return writeBytes(response, reply, style, body.bytes);
    case 'shared': {
      const shared = body.bytes;
      if (!style.gzip || shared.byteLength < GZIP_BYTES_MIN) return endShared(response, reply, style, shared);
      return chain(gzippedForm(shared, style), (packed) => endShared(response, reply, style, packed, GZIPPED));
    }
    case 'stream':
      return writeStream(response, reply, style, body.chunks);
    case 'live':
      response.writeHead(reply.status, [...style.headers, ...reply.headers]);
      response.flushHeaders();
      return body.begin(response);
  }
}

function writeBytes(
  response: ServerResponse,
  reply: Reply,
  style: WriteStyle,
  bytes: string | Buffer,
): void | Promise<void> {
  const length = typeof bytes === 'string' ? Buffer.byteLength(bytes) : bytes.length;
  if (style.gzip && length >= GZIP_BYTES_MIN)
    return chain(compress(bytes, style.account), (packed) =>
      end(response, reply, style, packed, packed.length, GZIPPED),
    );
  end(response, reply, style, bytes, length);
}

/** Compresses a shared body once, also for the requests that come in the meantime, such as all that one change wakes. */
function gzippedForm(shared: SharedBody, { account }: WriteStyle): SharedBody | Promise<SharedBody> {
  const keep = (packed: Buffer): SharedBody =>
    (shared.gzipped = { bytes: ownedBuffer(packed), byteLength: packed.length, gzipped: undefined });
  return (shared.gzipped ??= chain(compress(shared.bytes, account), keep));
}

/** Status texts of Go that differ from those of Node. */
const STATUS_WORDS: ReadonlyMap<number, string> = new Map([[413, 'Request Entity Too Large']]);

function end(
  response: ServerResponse,
  reply: Reply,
  style: WriteStyle,
  bytes: string | Buffer,
  length: number,
  encoding = AS_IT_IS,
): void {
  const words = STATUS_WORDS.get(reply.status);
  if (words !== undefined) response.statusMessage = words;
  response.writeHead(reply.status, [...style.headers, ...encoding, ...reply.headers, 'Content-Length', String(length)]);
  endBody(response, bytes, style.stalledMs);
}

/** Requests for a cached body usually get the same headers: from the second one on, the encoded response is reused. */
function endShared(
  response: ServerResponse,
  reply: Reply,
  style: WriteStyle,
  body: SharedBody,
  encoding = AS_IT_IS,
): void {
  const { status, headers } = reply;
  const { last } = body;
  const isRepeated = last?.status === status && last.before === style.headers && last.headers === headers;
  if (!isRepeated || !EncodedAnswer.fits(body.byteLength)) {
    body.last = { status, before: style.headers, headers };
    return end(response, reply, style, body.bytes, body.byteLength, encoding);
  }
  last.encoded ??= new EncodedAnswer(
    status,
    [...style.headers, ...encoding, ...headers, 'Content-Length', String(body.byteLength)],
    body.bytes,
  );
  last.encoded.send(response);
  if (response.writableLength > 0) cutOffWhenStalled(response, style.stalledMs);
}

async function writeStream(
  response: ServerResponse,
  reply: Reply,
  style: WriteStyle,
  chunks: AsyncIterable<string | Uint8Array>,
): Promise<void> {
  response.writeHead(reply.status, [...style.headers, ...reply.headers]);
  response.flushHeaders();
  let hasWaited = false;
  try {
    for await (const chunk of chunks) {
      if (response.destroyed) break;
      if (response.write(chunk)) continue;
      if (!hasWaited) cutOffWhenStalled(response, style.stalledMs);
      hasWaited = true;
      await firstEvent(response, ['drain', 'close']);
    }
  } catch (error) {
    // The only way to tell the client that the rest is missing.
    response.destroy();
    throw error;
  }
  response.end();
}
