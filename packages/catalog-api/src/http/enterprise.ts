import type { IncomingHttpHeaders } from 'node:http';
import type { KnownReach } from '@tribune/http-api';
import type { Query } from '@tribune/platform/http';
import { text, type Reply } from './reply';

/** As in the community edition, the routes of tenants do not exist. */
export const UNKNOWN_ROUTE = text(404, 'Invalid URL path: not a recognized HTTP API endpoint\n');

const UNNAMED = [undefined, ''];
const UNNAMED_OR_DEFAULT = [...UNNAMED, 'default'];

/**
 * Parameters of Consul Enterprise would change the answer. They are refused with the errors of the community edition.
 */
export function enterpriseRefusal(
  { tenancy, hasSamenessGroups, acceptsDefaultTenant, needsTenants }: KnownReach,
  headers: IncomingHttpHeaders,
  query: Query,
): Reply | undefined {
  if (needsTenants) return UNKNOWN_ROUTE;
  const hasHeader = headers['x-consul-namespace'] !== undefined || headers['x-consul-partition'] !== undefined;
  if ((query.size === 0 && !hasHeader) || tenancy === 'none') return undefined;
  const knowsNamespaces = tenancy === 'namespace';
  const allowed: readonly unknown[] = acceptsDefaultTenant ? UNNAMED_OR_DEFAULT : UNNAMED;
  if (knowsNamespaces && !allowed.includes(headers['x-consul-namespace']))
    return refused('header', 'X-Consul-Namespace', 'Namespaces');
  if (knowsNamespaces && !allowed.includes(query.get('ns'))) return refused('query parameter', 'ns', 'Namespaces');
  if (!allowed.includes(headers['x-consul-partition'])) return refused('header', 'X-Consul-Partition', 'Partitions');
  if (!allowed.includes(query.get('partition'))) return refused('query parameter', 'partition', 'Partitions');
  if (!hasSamenessGroups || query.get('sg') === '') return undefined;
  return text(500, 'sameness groups are not supported in consul CE');
}

function refused(where: string, name: string, feature: string): Reply {
  return text(400, `Invalid ${where}: "${name}" - ${feature} are a Consul Enterprise feature`);
}
