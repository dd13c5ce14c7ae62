import { TribuneError } from '../../errors';
import { bytesOf, Entry } from '../../kv/entry';
import type { AnyOperation } from '../../kv/transaction';
import type { KeyCalls } from '../../transport/transport';
import type { Given } from '../call';
import type * as proto from '../proto/kv';
import type { Calls } from './calls';
import { type Change, inByteOrder, mirror } from './mirror';
import { checkPathKey, checkStoredKey } from './stored-keys';

export const keyCalls = (kv: Calls<'kv'>): KeyCalls => ({
  async get(key, signal) {
    const { entry } = await kv.send('get', { key }, { signal });
    return entry ? entryFrom(entry) : undefined;
  },
  async list(prefix, signal) {
    const { entries, filteredByAcls, missingPermission } = await kv.send('list', { prefix }, { signal });
    return { rows: entries.map(entryFrom), isFiltered: filteredByAcls, missingPermission };
  },
  keys: async (prefix, signal) => [...(await kv.send('list', { prefix, keysOnly: true }, { signal })).keys],
  async set(key, value, { flags, cas, session: acquire }) {
    checkPathKey(key);
    if (cas !== undefined && acquire !== undefined)
      throw new TribuneError('REFUSED', 'cas and session exclude one another');
    return (await kv.send('put', { key, value, flags: flags?.toString(), cas: cas?.toString(), acquire })).written;
  },
  delete: async (key, { cas, recurse: prefix }) =>
    (await kv.send('delete', { key, prefix, cas: cas?.toString() })).deleted,
  async transact(operations, signal) {
    if (operations.length === 0) return { results: [], errors: [] };
    for (const one of operations) if ('value' in one) checkStoredKey(one.key);
    const { results, errors } = await kv.send('txn', { ops: operations.map(opOf) }, { signal });
    return { results: results.map(entryFrom), errors };
  },
  watch: (prefix, signal) => mirror(kv.watch('watch', { prefix }), changeOf, signal),
});

/** Returns calls in which a prefix stands only for the key that equals it, because many other keys may begin like that of a lock. */
export function oneKeyCalls(kv: Calls<'kv'>): KeyCalls {
  const calls = keyCalls(kv);
  return {
    ...calls,
    list: async (key, signal) => ({ rows: [(await calls.get(key, signal)) ?? []].flat() }),
    watch: (key, signal) => mirror(kv.watch('watch', { prefix: key, exact: true }), changeOf, signal),
  };
}

const opOf = ({ verb, key, value, flags, index, session }: AnyOperation): Given<proto.TxnOp> => ({
  verb: verb.toUpperCase().replaceAll('-', '_') as proto.TxnOpVerb,
  ...{ key, session, flags: flags?.toString(), index: index?.toString() },
  value: value === undefined ? undefined : bytesOf(value),
});

const changeOf = ({ snapshot, delta }: proto.WatchEvent): Change<Entry> => ({
  isSnapshot: snapshot !== undefined,
  upserts: (snapshot?.entries ?? delta?.upserts ?? []).map((entry) => [inByteOrder(entry.key), entryFrom(entry)]),
  removals: delta?.removals.map(inByteOrder) ?? [],
});

const entryFrom = ({ key, value, flags, session, createIndex, modifyIndex }: proto.Entry): Entry =>
  new Entry(key, value, BigInt(flags), session || undefined, Number(createIndex), Number(modifyIndex));
