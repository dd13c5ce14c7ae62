import { reachOf } from '@tribune/http-api';
import type { Caller, DirectQuery, Operation, ReadOptions } from '@tribune/pipeline';
import { DEFAULT_TENANT } from '@tribune/tenancy';

/** Agents make these reads to synchronize themselves, which counts for no client's limit. */
const REACH = reachOf('GET', { summary: '', limitedAs: 'none' });

/** Returns a read of this server's rows as an operation of the pipeline. Consul's agents are in the default tenant. */
export function readOperation<T>(caller: Caller, query: DirectQuery<T>, options: ReadOptions): Operation<T> {
  const operation: Operation<T> = {
    reach: REACH,
    isRead: true,
    caller,
    tenant: DEFAULT_TENANT,
    hasTenants: false,
    path: '',
    subject: '',
    datacenter: '',
    hops: 0,
    shared: undefined,
    needsServers: false,
    atAgent: undefined,
    rejection: undefined,
    handle: (reader) => reader(operation, query, options),
  };
  return operation;
}
