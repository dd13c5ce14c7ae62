import type { Duplex } from 'node:stream';
import { MsgpackWriter, unpackFirst, type PackedMap, type PackedValue } from '@tribune/formats/msgpack';
import { messageOf } from '@tribune/platform';
import { MessageEnd } from './message-end';
import type { Client, SharedLimit } from './shared-limit';
import { ProtocolError } from './yamux-frame';

/** Answers a call with MessagePack. What it throws becomes the error text of the answer. */
export type Answerer = (method: string, request: PackedValue, signal: AbortSignal, message: Buffer) => Promise<Buffer>;

/** What a call may use of the memory, together with those of all other agents. Bytes. */
export interface CallLimits {
  /** Of requests whose end has not arrived. */
  readonly requests: SharedLimit;
  /** Of answers that their agents have not taken. */
  readonly answers: SharedLimit;
}

/** A call and its answer are two values each: a header and a structure. */
const VALUES = 2;
const EMPTY_STRUCTURE = Buffer.from([0x80]);

/** Go's net/rpc: one call after the other on a stream, each with its answer before the next one. Resolves when the client has ended. */
export async function serveCalls(stream: Duplex, answer: Answerer, limits: CallLimits, client: Client): Promise<void> {
  const aborter = new AbortController();
  stream.once('close', () => aborter.abort());
  for await (const message of messagesOf(stream, limits.requests, client)) {
    const [header, request] = unpackFirst(message, VALUES);
    const { method, sequence } = callOf(header!);
    const reply = await answer(method, request!, aborter.signal, message).then(
      (body) => [headerOf('', sequence, method), body],
      (error: unknown) => [headerOf(messageOf(error), sequence, method), EMPTY_STRUCTURE],
    );
    if (stream.destroyed) return;
    const bytes = Buffer.concat(reply);
    limits.answers.take(client, bytes.length);
    await written(stream, bytes);
    limits.answers.give(client, bytes.length);
  }
  stream.end();
}

/** Resolves also when the stream is closed before. */
const written = (stream: Duplex, bytes: Buffer): Promise<void> =>
  new Promise((resolve) => {
    stream.once('close', resolve);
    stream.write(bytes, () => {
      stream.off('close', resolve);
      resolve();
    });
  });

/** While one is in use, nothing more is read. */
async function* messagesOf(stream: Duplex, limit: SharedLimit, client: Client): AsyncIterable<Buffer> {
  let end = new MessageEnd(VALUES);
  let pieces: Buffer[] = [];
  let held = 0;
  const release = (): void => {
    limit.give(client, held);
    held = 0;
  };
  try {
    for await (const received of stream as AsyncIterable<Buffer>) {
      let rest = received;
      for (let at = end.find(rest); at !== undefined && rest.length > 0; at = end.find(rest)) {
        const message = Buffer.concat([...pieces, rest.subarray(0, at)]);
        rest = rest.subarray(at);
        pieces = [];
        end = new MessageEnd(VALUES);
        release();
        yield message;
      }
      if (rest.length === 0) continue;
      pieces.push(ownCopy(rest));
      held += rest.length;
      limit.take(client, rest.length);
    }
  } finally {
    release();
  }
}

/** What arrives is part of a larger buffer, which a single byte would keep in memory. */
function ownCopy(bytes: Buffer): Buffer {
  const copy = Buffer.allocUnsafeSlow(bytes.length);
  bytes.copy(copy);
  return copy;
}

function callOf(header: PackedValue): { readonly method: string; readonly sequence: number | bigint } {
  const members = header instanceof Map ? (header as PackedMap) : undefined;
  const method = members?.get('ServiceMethod');
  const sequence = members?.get('Seq');
  if (!Buffer.isBuffer(method) || (typeof sequence !== 'number' && typeof sequence !== 'bigint'))
    throw new ProtocolError('a call has no header');
  return { method: method.toString(), sequence };
}

const headerOf = (error: string, sequence: number | bigint, method: string): Buffer =>
  new MsgpackWriter()
    .map(3)
    .raw('Error')
    .raw(error)
    .raw('Seq')
    .integer(sequence)
    .raw('ServiceMethod')
    .raw(method)
    .finish();
