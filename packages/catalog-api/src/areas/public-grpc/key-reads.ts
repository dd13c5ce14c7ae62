import { toRead } from '@tribune/acl';
import type { ClientLimits } from '@tribune/client-limits';
import { Caller, LINEARIZABLE, LOCAL, type Demand, type DirectQuery } from '@tribune/pipeline';
import type { KeyRead, KeyResult } from '@tribune/protocol';
import { StateError } from '@tribune/replica';
import { encodeDeltas, kvGet, type View } from '@tribune/state-store';
import { keyTopics } from '../../watch/projections/keys';
import { GrpcCall } from './grpc-call';
import { KV_METHODS } from './methods';
import type { PipedApiParts } from './piped-api';

export interface KeyReadParts extends PipedApiParts {
  readonly view: Pick<View, 'revision'>;
  readonly limits: ClientLimits | undefined;
}

const DECLINED: KeyResult = { kind: 'declined' };
/** A batch with larger values would delay the others. */
const VALUE_BYTES_MAX = 16 << 10;
/** A read has waited for its share at its agent. Here it would delay the other clients in its batch. */
const DEMAND: Demand = {
  method: 'read',
  route: 'kv',
  goesFirst: true,
  bodyBytes: 0,
  isBodyInMemory: true,
  isOver: false,
};

/** Sends a read from an agent's batch through the pipeline. If it is declined, the agent forwards the HTTP request instead. */
export async function readKey(read: KeyRead, parts: KeyReadParts): Promise<KeyResult> {
  const { key, token, stale, node, address } = read;
  const { view, limits, access, pipeline } = parts;
  // A declined read would count twice for a rate limit.
  if (view.revision === 0 || limits?.isOn || limits?.hasRateFor(key)) return DECLINED;
  const call = new GrpcCall({
    reach: KV_METHODS.get.reach,
    isRead: true,
    datacenter: '',
    caller: new Caller(token, access, { node, address, message: '' }),
    demand: DEMAND,
    named: undefined,
    hasTenants: false,
    run: (own) => own.read(queryOf(read, parts), stale ? LOCAL : LINEARIZABLE),
    replicated: undefined,
  });
  try {
    return (await pipeline(call)) as KeyResult;
  } catch (error) {
    return error instanceof StateError && error.code === 'NO_LEADER' ? { kind: 'noLeader' } : DECLINED;
  }
}

const queryOf = ({ key, hasTenant = false }: KeyRead, { tenancy }: KeyReadParts): DirectQuery<KeyResult> => ({
  topics: keyTopics(key),
  keys: key,
  crossesTenants: true,
  access: { requires: toRead.key(key), isFiltered: false },
  evaluate(tables, { hasCanary, operation }) {
    const { index, value: row } = kvGet(tables, key);
    const bytes = row?.value.length ?? 0;
    if (hasCanary || hasTenant !== tenancy.hasTenants || bytes > VALUE_BYTES_MAX) return DECLINED;
    operation.caller.account?.spendResponseBytes(bytes);
    return { kind: 'read', index, rows: encodeDeltas(row ? [{ table: 'kv', op: 'put', row }] : []) };
  },
});
