import { Inject, Injectable } from '@nestjs/common';
import { missingFor } from '@tribune/acl';
import type { KvEntry } from '@tribune/model';
import { hasHiddenRows, lacksIn, rowsFor, type DirectQuery, type GrantedRead } from '@tribune/pipeline';
import { declareSize, noteBuffer } from '@tribune/platform';
import { coversKey, frozenTables, spansNamespaces, type ReadTables, type View } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { HIDDEN_ROWS } from '../../answers/read-access';
import { isToldOfHidden, PUBLIC } from '../../../core/calls/read-access';
import type { Call } from '../../call';
import { indexHeaders } from '../../index-headers';
import { readOptions } from '../../read-options';
import { empty, stream, type Answering, type Reply } from '../../reply';
import { VIEW } from '../../../wiring/tokens';
import { encodeKvEntry } from './kv.json';
import { mayList } from './kv.service';

/** So many keys are examined, and so many characters are encoded, in one turn of the event loop. */
const KEYS_PER_TURN = declareSize({ name: 'catalog-api.streamedKeysPerTurn', default: 4_096, min: 2 });
const PIECE_LENGTH = declareSize({ name: 'catalog-api.streamedPieceLength', default: 262_144, min: 256 });

/** Answers `?recurse&stream`: the entries of one revision, which are encoded only as fast as the client reads them. */
@Injectable()
export class StreamedLists {
  constructor(@Inject(VIEW) private readonly view: View) {}

  async answer(
    call: Call,
    prefix: StoredName,
    scope: Pick<DirectQuery<Reply>, 'topics' | 'access' | 'keys'>,
  ): Promise<Answering> {
    const options = readOptions(call, 0);
    const guard = await call.guard(scope.access);
    const evaluate = async (_tables: ReadTables, read: GrantedRead): Promise<Reply> => {
      const { tables, revision } = this.view;
      const { entries, hasHidden } = await visibleEntries(frozenTables(tables), prefix, read);
      const missing = missingFor.keys(read.grant.authorizer, prefix);
      // An export must not pass for complete, so a caller that may not learn of hidden keys is told that there can be some.
      const isFiltered = isToldOfHidden(read.grant) ? hasHidden : missing !== undefined;
      const headers = [...indexHeaders(revision, read.freshness), ...(isFiltered ? HIDDEN_ROWS : [])];
      if (entries.length === 0) return empty(404, headers);
      return stream('application/json', guard.download(call.signal, piecesOf(entries, call.hasTenants)), headers);
    };
    return call.read({ ...scope, evaluate }, options);
  }
}

/** It walks the keys without the token's filter, because that would skip any number of hidden ones in a single step. */
async function visibleEntries(
  all: ReadTables,
  prefix: StoredName,
  read: GrantedRead,
): Promise<{ readonly entries: readonly KvEntry[]; readonly hasHidden: boolean }> {
  const visible = rowsFor(read)(all);
  const unfiltered = rowsFor({ ...read, query: { ...read.query, access: PUBLIC } })(all);
  const isWide = spansNamespaces(prefix);
  const entries: KvEntry[] = [];
  let examined = 0;
  let hasUnlisted = false;
  for (const { key } of isWide ? unfiltered.kv.rows() : startingWith(unfiltered, prefix)) {
    const entry = !isWide || coversKey(prefix, key) ? visible.kv.get(key) : undefined;
    if (entry && (!isWide || mayList(read.grant.authorizer, prefix, key))) entries.push(entry);
    else if (entry) hasUnlisted = true;
    if (!KEYS_PER_TURN.isReachedBy(++examined)) continue;
    examined = 0;
    await new Promise(setImmediate);
  }
  read.grant.noteLacks?.(lacksIn(visible));
  return { entries, hasHidden: hasUnlisted || hasHiddenRows(visible) };
}

function* startingWith({ kv }: ReadTables, prefix: StoredName): Generator<KvEntry> {
  const own = kv.get(prefix);
  if (own) yield own;
  for (const entry of kv.rows(prefix)) {
    if (!entry.key.startsWith(prefix)) return;
    yield entry;
  }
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
