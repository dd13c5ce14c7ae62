import { KIND_NAMES } from '@tribune/config-entry';
import { PEER_MESH } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';

/** Instances in the catalog. */
const INSTANCES_MAX = 400;
/** Of one proxy. Each takes half a millisecond when the proxy connects. */
const UPSTREAMS_MAX = 100;
const CONFIGURATION_LENGTH_MAX = 256 << 10;

/** Whether the configuration of every proxy takes so little time that heartbeats need not wait for it. */
export function isSmallMesh({ services, entries }: Pick<ReadTables, 'services' | 'entries'>): boolean {
  if (services.size > INSTANCES_MAX) return false;
  for (const { proxy } of services.rows()) if (upstreamsOf(proxy) > UPSTREAMS_MAX) return false;
  let length = 0;
  for (const kind of [...KIND_NAMES, PEER_MESH]) for (const { value } of entries.ofKind(kind)) length += value.length;
  return length <= CONFIGURATION_LENGTH_MAX;
}

/** Whether so many proxies are registered that some will soon connect, and the first of them needs a worker. */
export const expectsProxies = ({ services }: Pick<ReadTables, 'services'>): boolean =>
  services.meshSize > INSTANCES_MAX;

const upstreamsOf = (proxy: { readonly Upstreams?: unknown } | null): number =>
  Array.isArray(proxy?.Upstreams) ? proxy.Upstreams.length : 0;
