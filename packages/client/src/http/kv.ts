import type { ApiPath, KVPair } from '../api/types';
import { bytesOf, Entry } from '../kv/entry';
import type { AnyOperation, Operation, Outcome } from '../kv/transaction';
import type { KeyCalls, Listing } from '../transport/transport';
import type { Answer } from './answer';
import { blockingQueries } from './blocking-queries';
import { printJson } from './json';
import { pathOf } from './request';
import type { Requests } from './requests';

interface TxnResponse {
  readonly Results: readonly { readonly KV: KVPair }[] | null;
  readonly Errors: readonly { readonly OpIndex: number; readonly What: string }[] | null;
}

const ALL = { query: { recurse: true, 'missing-permission': true }, accepts: [404] } as const;

export const keyCalls = (requests: Requests): KeyCalls => ({
  get: async (key, signal) => entriesFrom(await requests.send(keyPath(key), { signal, accepts: [404] }))[0],
  list: async (prefix, signal) => listingFrom(await requests.send(keyPath(prefix), { signal, ...ALL })),
  async keys(prefix, signal) {
    const answer = await requests.send(keyPath(prefix), { signal, query: { keys: true }, accepts: [404] });
    return answer.status === 404 ? [] : answer.json();
  },
  set: async (key, body, { flags, cas, session: acquire }) =>
    (await requests.send(keyPath(key), { method: 'PUT', query: { flags, cas, acquire }, body })).json(),
  delete: async (key, { cas, recurse }) =>
    (await requests.send(keyPath(key), { method: 'DELETE', query: { cas, recurse } })).json(),
  transact: (operations, signal) => transact(requests, operations, signal),
  watch: (prefix, signal) => blockingQueries(requests, keyPath(prefix), { signal, ...ALL }, listingFrom),
});

async function transact(requests: Requests, operations: readonly Operation[], signal?: AbortSignal): Promise<Outcome> {
  const { namespace: Namespace, partition: Partition } = requests.settings;
  const body = printJson(operations.map((operation) => ({ KV: { ...bodyOf(operation), Namespace, Partition } })));
  const answer = await requests.send('/v1/txn', { method: 'PUT', body, signal, accepts: [409] });
  const { Results, Errors } = answer.json<TxnResponse>();
  return {
    results: (Results ?? []).map(({ KV }) => entryFrom(KV)),
    errors: (Errors ?? []).map(({ OpIndex, What }) => ({ opIndex: OpIndex, what: What })),
    status: answer.status,
  };
}

function bodyOf({ verb: Verb, key: Key, value, flags: Flags, index: Index, session: Session }: AnyOperation): object {
  const Value = value === undefined ? undefined : Buffer.from(bytesOf(value)).toString('base64');
  return { Verb, Key, Value, Flags, Index, Session };
}

const keyPath = (key: string): ApiPath => `/v1/kv/${pathOf(key)}`;

const entriesFrom = (answer: Answer): Entry[] => (answer.status === 404 ? [] : answer.json<KVPair[]>().map(entryFrom));

const listingFrom = (answer: Answer): Listing<Entry> => answer.listing(entriesFrom(answer));

const entryFrom = ({ Key, Value, Flags, Session, CreateIndex, ModifyIndex }: KVPair): Entry =>
  new Entry(Key, Buffer.from(Value ?? '', 'base64'), BigInt(Flags), Session || undefined, CreateIndex, ModifyIndex);
