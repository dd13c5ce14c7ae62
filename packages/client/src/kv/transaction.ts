import type { KVPair } from '../api/types';
import { TribuneError } from '../errors';
import { printJson } from '../transport/json';
import type { Transport } from '../transport/transport';
import { bytesOf, Entry, type Value } from './entry';

/** The verbs are those of Consul's transactions. */
export type Operation =
  | {
      readonly verb: 'get' | 'get-or-empty' | 'get-tree' | 'delete' | 'delete-tree' | 'check-not-exists';
      readonly key: string;
    }
  | { readonly verb: 'check-index' | 'delete-cas'; readonly key: string; readonly index: number }
  | { readonly verb: 'check-session'; readonly key: string; readonly session: string }
  | ({ readonly verb: 'set' } & Written)
  | ({ readonly verb: 'cas'; readonly index: number } & Written)
  | ({ readonly verb: 'lock' | 'unlock'; readonly session: string } & Written);

interface Written {
  readonly key: string;
  readonly value: Value;
  readonly flags?: bigint;
}

interface Failure {
  readonly OpIndex: number;
  readonly What: string;
}

/** What the operations have read and written; written entries have no value. */
export async function transact(
  transport: Transport,
  operations: readonly Operation[],
  signal?: AbortSignal,
): Promise<Entry[]> {
  const { namespace: Namespace, partition: Partition } = transport.settings;
  const body = printJson(operations.map((operation) => ({ KV: { ...bodyOf(operation), Namespace, Partition } })));
  const answer = await transport.send('/v1/txn', { method: 'PUT', body, signal, accepts: [409] });
  const { Results, Errors } = answer.json<{ Results: { KV: KVPair }[] | null; Errors: Failure[] | null }>();
  if (!Errors?.length) return (Results ?? []).map(({ KV }) => Entry.from(KV));
  const reasons = Errors.map(({ OpIndex, What }) => `operation ${OpIndex}: ${What}`);
  throw new TribuneError('CONFLICT', `Nothing was changed: ${reasons.join('; ')}`, answer.status);
}

interface Members extends Written {
  readonly index: number;
  readonly session: string;
}

function bodyOf({ verb: Verb, key: Key, ...others }: Operation): object {
  const { value, flags: Flags, index: Index, session: Session }: Partial<Members> = others;
  const Value = value === undefined ? undefined : Buffer.from(bytesOf(value)).toString('base64');
  return { Verb, Key, Value, Flags, Index, Session };
}
