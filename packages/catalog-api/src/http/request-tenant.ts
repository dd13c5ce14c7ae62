import type { IncomingHttpHeaders } from 'node:http';
import { quoteGo, type KnownReach } from '@tribune/http-api';
import type { Query } from '@tribune/platform/http';
import { badRequest, type HttpError } from '@tribune/platform/http-error';
import { ANY_NAMESPACE, DEFAULT_NAME, tenantNameProblem, type Tenant } from '@tribune/tenancy';
import type { NamedTenant } from '../core/calls/named-tenant';

/** Parameters take precedence over headers. Routes of whole partitions are always in the namespace `default`. */
export function namedTenant({ tenancy }: KnownReach, headers: IncomingHttpHeaders, query: Query): NamedTenant {
  if (tenancy === 'none') return {};
  const partition = query.get('partition') || query.get('ap') || String(headers['x-consul-partition'] ?? '');
  if (tenancy === 'partition') return { partition, namespace: DEFAULT_NAME };
  return {
    partition,
    namespace: query.get('ns') || query.get('namespace') || String(headers['x-consul-namespace'] ?? ''),
  };
}

/** Takes each part from the first source that names it. `fallback` is called only if a part is missing. */
export function chosenTenant(sources: readonly NamedTenant[], fallback: () => Tenant, allowsAny: boolean): Tenant {
  const part = (name: keyof Tenant): string => sources.find((source) => source[name])?.[name] ?? fallback()[name];
  const [partition, namespace] = [part('partition'), part('namespace')];
  if (namespace === ANY_NAMESPACE && !allowsAny) throw noWildcard();
  return {
    partition: validName('partition', partition),
    namespace: namespace === ANY_NAMESPACE ? namespace : validName('namespace', namespace),
  };
}

export const noWildcard = (): HttpError => badRequest('Cannot use a wildcard namespace with this endpoint');

function validName(part: keyof Tenant, name: string): string {
  const problem = tenantNameProblem(name);
  if (problem) throw badRequest(`Invalid ${part} ${quoteGo(name)}: it ${problem}`);
  return name.toLowerCase();
}
