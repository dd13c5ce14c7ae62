/** These functions apply the parameters of a request to the rows of other stored answers, which have only some fields. */
import { checkRecord, instanceRecord, nodeRecord, serviceHealthRecord } from '@tribune/http-api';
import type { CheckServiceNode } from '@tribune/model';
import type { Filter, ShownRow } from '@tribune/replica';
import { metaTest } from '@tribune/state-store';
import { isInTenant } from '@tribune/tenancy';
import { RowFilter } from '../core/queries/filter/row-filter';
import { nodeMetaOf } from './areas/catalog/query-parameters';
import type { Call } from './call';

const OF_HEALTH = /^\/v1\/health\/(service|connect|ingress)\/$/;
const OF_TAGS = /\/(service|connect|ingress)\/$/;
/** A stored row lacks the field of such a selector. */
const UNKNOWN_FIELD =
  /\b(Node\.(ID|Datacenter|Locality|Partition|PeerName)|Service\.(Kind|Proxy|Connect|SocketPath|EnableTagOverride|Locality|PeerName)|Checks\.(?!(CheckID|Status)\b)\w+)\b/;

export function filterOf(call: Call): Filter {
  const { route, tail, query, tenant } = call;
  const state = route === '/v1/health/state/' && tail !== 'any' ? tail : undefined;
  const hasTags = (tags: readonly string[]): boolean =>
    query.all('tag').every((one) => tags.some((tag) => tag.toLowerCase() === one.toLowerCase()));
  const isOfHealth = OF_HEALTH.test(route) && (query.has('passing') || query.get('filter').includes('Checks'));
  return {
    admits: ({ service, status, tags }) =>
      (!service || isInTenant(tenant, service)) &&
      (!state || status === state) &&
      (!tags || !OF_TAGS.test(route) || hasTags(tags)),
    selects: isOfHealth ? (...rows) => metaTest(nodeMetaOf(call))(rows[0].meta) && mayMatch(call, ...rows) : undefined,
  };
}

function mayMatch(
  { query, hasTenants }: Call,
  node: ShownRow,
  instance: ShownRow,
  checks: readonly ShownRow[],
): boolean {
  const text = query.get('filter');
  if (text === '' || UNKNOWN_FIELD.test(text)) return true;
  const row = {
    node: { ...nodeRecord.zero, ...node },
    service: { ...instanceRecord.zero, ...instance },
    checks: checks.map((check) => ({ ...checkRecord.zero, ...check })),
  } as unknown as CheckServiceNode;
  return RowFilter.of(text, serviceHealthRecord, hasTenants)!.mayMatch(
    serviceHealthRecord.print(row, hasTenants) as object,
  );
}
