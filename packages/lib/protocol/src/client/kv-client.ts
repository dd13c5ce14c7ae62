import { inDefaultTenant } from '@tribune/tenancy';
import { type LocalCalls } from '../api/catalog';
import type { KvApi } from '../api/kv';
import { openClient } from '../grpc/channel';
import { consistencyToWire, safeFromWire, type Uint64 } from '../grpc/wire-fields';
import * as wire from '../grpc/kv-wire';
import { listFromWire, pageToWire } from '../grpc/list-wire';
import type { KvProto } from '../grpc/messages';
import { readWatch } from '../grpc/watch-stream';
import { partFromWire, watchOptionsToWire } from '../grpc/watch-wire';
import { callerIn, type ApiClientSettings } from './tenant-caller';

const revisionOf = ({ revision }: { revision: Uint64 }): number => safeFromWire(revision, 'revision');

/** The {@link KvApi} of another process. Reconnects by itself; a broken watch throws and must be restarted. */
export function connectKv(settings: ApiClientSettings): LocalCalls<KvApi> & { close(): void } {
  const stub = openClient<InstanceType<KvProto['KV']>>('tribune.kv.v1.KV', settings);
  const caller = callerIn<KvProto['KV']>(stub, settings);
  return {
    async get(key, options = {}) {
      const { consistency, revision = 0 } = options;
      const request = { key, consistency: consistencyToWire(consistency), revision: String(revision) };
      const response = await caller.read('get', request);
      return { revision: revisionOf(response), value: response.entry ? wire.entryFromWire(response.entry) : undefined };
    },
    async history(request) {
      return wire.historyFromWire(await caller.read('history', wire.historyRequestToWire(request)));
    },
    async put(request) {
      const response = await caller.write('put', wire.putToWire(request));
      return { revision: revisionOf(response), written: response.written };
    },
    async delete(request) {
      const response = await caller.write('delete', wire.deleteToWire(request));
      return { revision: revisionOf(response), deleted: response.deleted };
    },
    async list({ prefix, consistency, page }) {
      const request = {
        prefix,
        keysOnly: false,
        separator: '',
        consistency: consistencyToWire(consistency),
        ...pageToWire({ page }),
      };
      const response = await caller.read('list', request);
      return listFromWire(response, response.entries.map(wire.entryFromWire));
    },
    async listKeys({ prefix, separator = '', consistency, page }) {
      const request = {
        prefix,
        keysOnly: true,
        separator,
        consistency: consistencyToWire(consistency),
        ...pageToWire({ page }),
      };
      const response = await caller.read('list', request);
      return listFromWire(response, response.keys.map(inDefaultTenant));
    },
    async txn(operations, { message } = {}) {
      return wire.txnOutcomeFromWire(await caller.write('txn', { ops: operations.map(wire.txnOpToWire), message }));
    },
    watch(prefix, options, signal) {
      const request = { prefix, exact: options.exact, ...watchOptionsToWire(options) };
      const open = () => caller.limited(stub.watch(request, caller.metadata()));
      return readWatch(open, (event) => partFromWire(event, 'entries', wire.entryFromWire), signal, options.relay);
    },
    close: () => stub.close(),
  };
}
