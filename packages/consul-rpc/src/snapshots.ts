import type { Duplex } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { MsgpackWriter, unpackFirst } from '@tribune/platform/msgpack';
import { firstEvent, messageOf } from '@tribune/platform';
import type { ConsulAgent } from './consul-agent';
import type { ServerApi } from './http/server-api';
import { flag, integer, structure, text, texts } from '@tribune/consul-data/forms';
import { META } from './structures/read-options';
import { MessageEnd } from './transport/message-end';
import { ProtocolError } from './transport/yamux-frame';

const snapshotRequest = structure({ ...texts('Datacenter', 'Token'), AllowStale: flag, Op: integer });
const snapshotResponse = structure({ Error: text, ...META });

const RESTORE = 1;
const REQUEST_BYTES_MAX = 64 << 10;

/** Saves or restores: a request, with the file behind it for a restore; then an answer, with the file behind it after a save. */
export async function serveSnapshot(connection: Duplex, api: ServerApi, agent: ConsulAgent): Promise<void> {
  // The agent ends its half after the request, and then waits for the answer.
  connection.allowHalfOpen = true;
  const { Datacenter: dc, Token: token, AllowStale: stale, Op } = snapshotRequest.read(await requestOn(connection));
  const aborter = new AbortController();
  connection.once('close', () => aborter.abort());
  const asker = { agent, token, signal: aborter.signal };
  try {
    const isRestore = Op === RESTORE;
    const question = { method: isRestore ? 'PUT' : 'GET', path: ['snapshot'], query: { dc, stale } } as const;
    const answer = await api.open(question, asker, isRestore ? connection : undefined);
    connection.write(responseOf('', Number(answer.headers['x-consul-index'] ?? 1)));
    if (isRestore) {
      answer.resume();
      connection.end();
    } else await pipeline(answer, connection);
  } catch (error) {
    connection.end(responseOf(messageOf(error)));
  }
}

function responseOf(error: string, index = 1): Buffer {
  const out = new MsgpackWriter();
  snapshotResponse.write({ Error: error, Index: index, KnownLeader: true }, out);
  return out.finish();
}

/** What follows it stays to be read. */
async function requestOn(connection: Duplex) {
  const end = new MessageEnd(1);
  let read = Buffer.alloc(0);
  while (read.length < REQUEST_BYTES_MAX) {
    const piece = connection.read() as Buffer | null;
    if (piece === null) {
      if (connection.readableEnded || connection.destroyed) break;
      await firstEvent(connection, ['readable', 'end', 'close']);
      continue;
    }
    const length = end.find(piece);
    read = Buffer.concat([read, piece.subarray(0, length)]);
    if (length === undefined) continue;
    if (length < piece.length) connection.unshift(piece.subarray(length));
    return unpackFirst(read, 1)[0];
  }
  throw new ProtocolError('a snapshot has no request');
}
