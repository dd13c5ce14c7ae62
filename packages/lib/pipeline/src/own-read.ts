import type { AccessControl } from '@tribune/acl';
import { reachOf } from '@tribune/http-api';
import { ownChange } from '@tribune/protocol';
import { DEFAULT_TENANT } from '@tribune/tenancy';
import { Caller } from './caller';
import type { Operation } from './operation';
import type { Pipeline } from './pipeline';
import type { DirectQuery, ReadOptions } from './query';

/** Agents and proxies make these reads to stay current, which counts for no client's limit. */
const REACH = reachOf('GET', { summary: '', limitedAs: 'none' });
const NO_ORIGIN = ownChange('');

export interface OwnRead<T> {
  readonly token: string;
  /** It sees the default tenant, unless it says otherwise. */
  readonly query: DirectQuery<T>;
  readonly options: ReadOptions;
  /** @default false */
  readonly hasTenants?: boolean;
}

/** Sends a read of a server's own rows through its pipeline, which neither forwards nor blocks it. */
export function readOwnRows<T>(
  { pipeline, access }: { readonly pipeline: Pipeline; readonly access: AccessControl },
  { token, query, options, hasTenants = false }: OwnRead<T>,
): T | Promise<T> {
  const operation: Operation<T> = {
    reach: REACH,
    isRead: true,
    caller: new Caller(token, access, NO_ORIGIN),
    tenant: DEFAULT_TENANT,
    hasTenants,
    path: '',
    subject: '',
    datacenter: '',
    hops: 0,
    shared: undefined,
    atAgent: undefined,
    rejection: undefined,
    handle: (reader) => reader(operation, query, options),
  };
  return pipeline(operation) as T | Promise<T>;
}
