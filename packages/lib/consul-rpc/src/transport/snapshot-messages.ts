import type { Duplex } from 'node:stream';
import { flag, integer, structure, text, texts } from '@tribune/consul-data/forms';
import { unpackFirst } from '@tribune/formats/msgpack';
import { firstEvent } from '@tribune/platform';
import { META } from '../structures/read-options';
import { MessageEnd } from './message-end';
import { ProtocolError } from './yamux-frame';

export const snapshotRequest = structure({ ...texts('Datacenter', 'Token'), AllowStale: flag, Op: integer });
export const snapshotResponse = structure({ Error: text, ...META });

const HEAD_BYTES_MAX = 64 << 10;

/** Reads the request or the response. The file that follows it stays to be read. */
export async function headOn(connection: Duplex) {
  const end = new MessageEnd(1);
  let read = Buffer.alloc(0);
  while (read.length < HEAD_BYTES_MAX) {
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
  throw new ProtocolError('a snapshot has no request or response');
}
