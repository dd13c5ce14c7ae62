import { shownName, type Tenancy } from '@tribune/tenancy';
import type { KvApi } from '../api/kv';
import type { KvEntry } from '@tribune/model';
import type { LocalCalls } from '../api/catalog';
import { apiUnary } from './api-unary';
import type { CallSender } from './call-sender';
import * as wire from './kv-wire';
import { listToWire, pageFromWire } from './list-wire';
import type { Implementation, KvProto, Received, Sent } from './messages';
import { entryBytes } from './row-bytes';
import { serveWatch } from './watch-stream';
import { partToWire, watchOptionsFromWire, withRemovals } from './watch-wire';
import { consistencyFromWire, safeFromWire } from './wire-fields';

/** `kv.v1` over gRPC: converts requests, calls the {@link KvApi} of the caller's token, converts results. */
export function kvService(
  apiFor: (token: string, sender?: CallSender) => LocalCalls<KvApi>,
  tenancy: Tenancy = { hasTenants: false },
): Implementation<KvProto['KV']> {
  const entryToWire = (entry: KvEntry): Sent<KvProto['Entry']> => wire.entryToWire(entry, tenancy.hasTenants);
  return {
    get: apiUnary(async ({ key, consistency, revision: wanted }, token, sender) => {
      const past = safeFromWire(wanted, 'revision');
      const options = { consistency: consistencyFromWire(consistency), ...(past > 0 && { revision: past }) };
      const { revision, value } = await apiFor(token, sender).get(key, options);
      return { revision, entry: value ? entryToWire(value) : null };
    }),
    history: apiUnary(async (request, token, sender) =>
      wire.historyToWire(await apiFor(token, sender).history(wire.historyRequestFromWire(request)), tenancy.hasTenants),
    ),
    put: apiUnary(async (request, token, sender) => apiFor(token, sender).put(wire.putFromWire(request))),
    delete: apiUnary(async (request, token, sender) => apiFor(token, sender).delete(wire.deleteFromWire(request))),
    list: apiUnary((request, token, sender) => list(apiFor(token, sender), request, tenancy)),
    txn: apiUnary(async ({ ops, message }, token, sender) =>
      wire.txnOutcomeToWire(
        await apiFor(token, sender).txn(ops.map(wire.txnOpFromWire), { message }),
        tenancy.hasTenants,
      ),
    ),
    watch: (call) =>
      void serveWatch(
        call,
        (request, signal, token, sender, relay) =>
          apiFor(token, sender).watch(
            request.prefix,
            { ...watchOptionsFromWire(request), exact: request.exact, relay },
            signal,
          ),
        entryBytes,
        (part) =>
          partToWire(
            withRemovals(part, (key) => shownName(key, tenancy.hasTenants)),
            'entries',
            entryToWire,
          ),
      ),
  };
}

async function list(
  api: LocalCalls<KvApi>,
  { prefix, keysOnly, separator, consistency, ...page }: Received<KvProto['ListRequest']>,
  tenancy: Tenancy,
): Promise<Sent<KvProto['ListResponse']>> {
  const query = { prefix, consistency: consistencyFromWire(consistency), ...pageFromWire(page) };
  if (keysOnly || separator !== '') {
    const keys = await api.listKeys({ ...query, separator });
    return { ...listToWire(keys), entries: [], keys: keys.value.map((key) => shownName(key, tenancy.hasTenants)) };
  }
  const entries = await api.list(query);
  return {
    ...listToWire(entries),
    entries: entries.value.map((entry) => wire.entryToWire(entry, tenancy.hasTenants)),
    keys: [],
  };
}
