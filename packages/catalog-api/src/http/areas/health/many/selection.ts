import { isAnswered, type CheckServiceNode, type ServiceInstance } from '@tribune/model';
import {
  instanceHealth,
  instanceTest,
  serviceIndex,
  serviceWatch,
  type HealthFilter,
  type ReadTables,
} from '@tribune/state-store';
import { ANY_NAMESPACE, localName, qualify, type StoredName, type Tenant } from '@tribune/tenancy';
import type { Evaluated } from '../../../answers/content';
import type { RowFilter } from '../../../../core/queries/filter/row-filter';
import type { QueryRun } from '../../../../core/queries/query-run';
import { CATALOG_TABLES, catalogIndex } from '../../../../core/watch/service-changes';
import { healthJson } from '../health.json';

/** Which instances of which services a request asks for. */
export interface Selection {
  readonly tenant: Tenant;
  readonly hasTenants: boolean;
  /** Local names in lower case. Without any, all services are selected. */
  readonly names: ReadonlySet<string>;
  readonly instances: HealthFilter;
  readonly filter: RowFilter | undefined;
}

export const isNamedIn = ({ names }: Selection, service: StoredName): boolean =>
  names.size === 0 || names.has(localName(service).toLowerCase());

/** Undefined if the services can only be found by looking at all. */
const storedNamesOf = ({ names, tenant }: Selection): readonly StoredName[] | undefined =>
  names.size === 0 || tenant.namespace === ANY_NAMESPACE
    ? undefined
    : [...names].sort().map((name) => qualify(tenant, name));

/** A query of named services is woken only by these. */
export function versionOf(tables: ReadTables, selection: Selection): Pick<Evaluated, 'index' | 'watch'> {
  const names = storedNamesOf(selection);
  if (!names) return { index: catalogIndex(tables), watch: CATALOG_TABLES };
  return {
    index: Math.max(1, ...names.map((name) => serviceIndex(tables, name, { connect: false, checks: true }))),
    watch: names.map((name) => serviceWatch(name, false)),
  };
}

function* instancesNamed({ services }: ReadTables, names: readonly StoredName[]): Generator<ServiceInstance> {
  for (const name of names) yield* services.named(name);
}

/** The table does not tell names apart by their letter case, but a list of services does. */
function* instancesSpelled({ services }: ReadTables, names: readonly StoredName[]): Generator<ServiceInstance> {
  for (const name of names) yield* services.named(name).filter(({ service }) => service === name);
}

/**
 * Finds the selected instances, ordered by service.
 *
 * @param tables must not change between time slices
 * @param among looks only at these services
 */
export async function selectInstances(
  tables: ReadTables,
  selection: Selection,
  run: QueryRun,
  among?: readonly StoredName[],
): Promise<readonly CheckServiceNode[]> {
  const { instances, filter } = selection;
  const named = storedNamesOf(selection);
  const all = () => (named ? instancesNamed(tables, named) : tables.services.byName());
  const fits = instanceTest(instances);
  const rows: CheckServiceNode[] = [];
  await run.through(among ? instancesSpelled(tables, among) : all(), (service) => {
    const row = isNamedIn(selection, service.service) ? instanceHealth(tables, service) : undefined;
    if (row && fits(row.node, service) && (!instances.passingOnly || isAnswered(row, true))) rows.push(row);
  });
  return filter ? filter.select(rows, healthJson, run) : rows;
}
