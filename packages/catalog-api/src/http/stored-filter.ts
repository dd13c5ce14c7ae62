/** These functions apply the parameters of a request to the rows of other stored answers, which have only some fields. */
import { checkRecord, instanceRecord, nodeRecord, serviceHealthRecord } from '@tribune/http-api';
import type { CheckServiceNode } from '@tribune/model';
import type { Filter, ShownRow } from '@tribune/replica';
import { metaTest } from '@tribune/state-store';
import { isInTenant } from '@tribune/tenancy';
import { RowFilter } from '../core/queries/filter/row-filter';
import type { Call } from './call';
import { nodeMetaOf } from './node-meta';

const OF_HEALTH = /^\/v1\/health\/(service|connect|ingress)\/$/;
const OF_TAGS = /\/(service|connect|ingress)\/$/;
/** A stored row lacks these fields. */
const UNKNOWN_FIELD =
  /\bNode[.["`/\s]+ID\b|\b(Node|Service|Checks)[.["`/\d\s]+(Datacenter|Locality|PeerName|Kind|Proxy|Connect|SocketPath|EnableTagOverride|Name|Notes|Output|Type|Definition|Interval|Timeout|ExposedPort|Service(ID|Name|Tags)|\w+Index)\b/;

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
  const isTranslated = (node.mayBeTranslated || instance.mayBeTranslated) && /Address|Port/.test(text);
  if (text === '' || isTranslated || UNKNOWN_FIELD.test(text)) return true;
  const row = {
    node: { ...nodeRecord.zero, ...node },
    service: { ...instanceRecord.zero, ...instance },
    checks: checks.map((check) => ({ ...checkRecord.zero, ...check })),
  } as unknown as CheckServiceNode;
  return RowFilter.of(text, serviceHealthRecord, hasTenants)!.mayMatch(
    serviceHealthRecord.print(row, hasTenants) as object,
  );
}
