import type { Client } from '@grpc/grpc-js';
import { isDefaultTenant, tenant, type Tenant } from '@tribune/tenancy';
import { ApiError } from '../api/api-error';
import type { Sender } from '../api/origin';
import { ApiCaller } from '../grpc/api-unary';
import { openClient, type ChannelSettings } from '../grpc/channel';
import type { CatalogProto } from '../grpc/messages';

export interface ApiClientSettings extends ChannelSettings {
  /** Timeout of a unary call. @default 10 s */
  readonly timeoutMs?: number;
  /** The access token of each call. @default none */
  readonly token?: () => string;
  /** For whom another agent is asked. @default this process itself */
  readonly sender?: Sender;
  /** The parts of a tenant that an application has named. With it, the names in requests are local ones. */
  readonly tenant?: Partial<Tenant>;
}

/** Tenants can be enabled only when all servers of a datacenter know them, so one echo holds for the whole channel. */
const confirmed = new WeakSet<object>();

/** Returns a caller whose calls name a tenant. Earlier versions would answer them from `default`, so the other side must echo it first. */
export function callerIn<Service>(
  stub: Client,
  settings: ApiClientSettings,
  named = settings.tenant,
): ApiCaller<Service> {
  const { timeoutMs = 10_000, token, sender } = settings;
  if (!named || isDefaultTenant(tenant(named.partition, named.namespace)))
    return new ApiCaller(stub, timeoutMs, token, sender, named && { named });
  const confirm = async (): Promise<void> => {
    const channel = stub.getChannel();
    if (confirmed.has(channel)) return;
    const catalog = openClient('tribune.catalog.v1.Catalog', { ...settings, channel });
    const caller = new ApiCaller<CatalogProto['Catalog']>(catalog, timeoutMs, token, sender, { named });
    if (!(await caller.read('listDatacenters', {})).hasTenants)
      throw new ApiError(
        { code: 'FAILED_PRECONDITION' },
        'the servers have a version without namespaces and admin partitions',
      );
    confirmed.add(channel);
  };
  return new ApiCaller(stub, timeoutMs, token, sender, { named, confirm });
}
