import type { KvEntry } from '@tribune/model';
import { hasHiddenRows, type DirectQuery } from '@tribune/pipeline';
import { declareSize, noteBuffer } from '@tribune/platform';
import type { Indexed } from '@tribune/state-store';
import { HIDDEN_ROWS, isToldOfHidden } from '../../http/answers/read-access';
import type { Call } from '../../http/call';
import { indexHeaders } from '../../http/index-headers';
import { readOptions } from '../../http/read-options';
import { empty, stream, type Answering, type Reply } from '../../http/reply';
import { encodeKvEntry } from './kv.json';

/** So many characters are encoded in one turn of the event loop. */
const PIECE_LENGTH = declareSize({ name: 'catalog-api.streamedPieceLength', default: 262_144, min: 256 });

type ListQuery = DirectQuery<Indexed<readonly KvEntry[]>>;

/** Answers `?recurse&stream`: the entries of one revision, which are encoded only as fast as the client reads them. */
export async function streamList(call: Call, list: ListQuery): Promise<Answering> {
  const options = readOptions(call, 0);
  const guard = await call.guard(list.access);
  const query: DirectQuery<Reply> = {
    ...list,
    evaluate: async (tables, read) => {
      const { index, value: entries } = await list.evaluate(tables, read);
      const isFiltered = hasHiddenRows(tables) && isToldOfHidden(read.grant);
      const headers = [...indexHeaders(index, read.freshness), ...(isFiltered ? HIDDEN_ROWS : [])];
      if (entries.length === 0) return empty(404, headers);
      return stream('application/json', guard.download(call.signal, piecesOf(entries, call.hasTenants)), headers);
    },
  };
  return call.read(query, options);
}

async function* piecesOf(entries: readonly KvEntry[], hasTenants: boolean): AsyncGenerator<string> {
  let piece = '[\n';
  for (const [at, entry] of entries.entries()) {
    piece += encodeKvEntry(entry, false, hasTenants) + (at < entries.length - 1 ? ',\n' : '\n');
    if (!PIECE_LENGTH.isReachedBy(piece.length)) continue;
    noteBuffer(piece.length);
    yield piece;
    piece = '';
    await new Promise(setImmediate);
  }
  yield `${piece}]\n`;
}
