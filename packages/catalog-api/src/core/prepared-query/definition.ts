import { preparedQuery, type PreparedQuery, type ServiceQuery } from '@tribune/http-api';
import type { EntryRow } from '@tribune/state-store';
import { isQualified, qualify, tenant, tenantNameProblem, type StoredName, type Tenant } from '@tribune/tenancy';

type Named = Pick<ServiceQuery, 'Partition' | 'Namespace'>;

/** A query belongs to no tenant, but it names that of its service. */
export const tenantOfQuery = ({ Partition, Namespace }: Named): Tenant => tenant(Partition, Namespace);

export function tenantProblem(named: Named): string | undefined {
  for (const [part, name] of Object.entries(tenantOfQuery(named))) {
    const problem = tenantNameProblem(name as string);
    if (problem !== undefined) return `Bad ${part} '${name as string}', it ${problem}`;
  }
  return undefined;
}

/** Returns the stored name of the service. It is undefined if a template has made a name that no service can have. */
export const serviceOf = (query: ServiceQuery): StoredName | undefined =>
  isQualified(query.Service) || tenantProblem(query) !== undefined
    ? undefined
    : qualify(tenantOfQuery(query), query.Service);

export const preparedQueryJson = (
  query: PreparedQuery,
  { createIndex, modifyIndex }: Pick<EntryRow, 'createIndex' | 'modifyIndex'>,
  hasTenants: boolean,
): object => preparedQuery.print({ ...query, CreateIndex: createIndex, ModifyIndex: modifyIndex }, hasTenants);
