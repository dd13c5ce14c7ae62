import { createHash } from 'node:crypto';
import { may, toRead, type Grant } from '@tribune/acl';
import { encodeJson, serviceInstancesRecord, serviceSummaryRecord, writeIndented } from '@tribune/http-api';
import { aggregatedStatus, type CheckServiceNode } from '@tribune/model';
import { frozenTables, type ReadTables } from '@tribune/state-store';
import { isInTenant, type StoredName } from '@tribune/tenancy';
import type { Content, Evaluated } from '../../../answers/content';
import { fitting } from '../../../answers/room';
import type { QueryRun } from '../../../../core/queries/query-run';
import { catalogIndex, type ServiceChanges } from '../../../../core/watch/service-changes';
import { healthRows } from '../health.json';
import { isNamedIn, selectInstances, versionOf, type Selection } from './selection';

/** What a request says about an earlier response. */
export interface Continuation {
  /** The cursor of that response, or ''. */
  readonly since: string;
  /** The parameters that select instances, as they were given. */
  readonly parameters: string;
}

interface ServiceRow {
  readonly name: StoredName;
  readonly instances: CheckServiceNode[];
  passing: number;
  warning: number;
  critical: number;
}

/**
 * Lists the selected services, or only those that have changed since a cursor. A cursor is the catalog's index and a hash of everything else that
 * decides about the response. It therefore works at every server, and not after the token's rules have changed.
 */
export function serviceList(
  tables: ReadTables,
  { authorizer }: Grant,
  selection: Selection,
  { since, parameters }: Continuation,
  changes: ServiceChanges,
): Evaluated {
  const { tenant, hasTenants } = selection;
  const index = catalogIndex(tables);
  const context = JSON.stringify([authorizer.id, hasTenants, tenant.partition, tenant.namespace, parameters]);
  const hash = createHash('sha256').update(context).digest('hex').slice(0, 16);
  changes.record();
  const [, earlier, earlierHash] = /^(\d+)-(\w+)$/.exec(since) ?? [];
  const changed = earlierHash === hash ? changedBetween(Number(earlier), index, changes) : undefined;
  const isListed = (name: StoredName): boolean =>
    (!hasTenants || isInTenant(tenant, name)) && isNamedIn(selection, name) && may(authorizer, toRead.service(name));
  const make = (run: QueryRun): Promise<Content> =>
    contentOf(frozenTables(tables), selection, run, changed && [...changed].filter(isListed).sort());
  const headers = ['X-Tribune-Cursor', `${index}-${hash}`, 'X-Tribune-Complete', String(!changed)];
  return { ...versionOf(tables, selection), headers, content: { kind: 'deferred', make } };
}

function changedBetween(earlier: number, index: number, changes: ServiceChanges): Iterable<StoredName> | undefined {
  if (earlier === index) return [];
  // A stale server can be behind the one that has made the cursor.
  return earlier < index ? changes.after(earlier) : undefined;
}

async function contentOf(
  tables: ReadTables,
  selection: Selection,
  run: QueryRun,
  changed: readonly StoredName[] | undefined,
): Promise<Content> {
  const emptyRow = (name: StoredName): ServiceRow => ({ name, passing: 0, warning: 0, critical: 0, instances: [] });
  const services = new Map(changed?.map((name) => [name, emptyRow(name)]));
  await run.each(await selectInstances(tables, selection, run, changed), (instance) => {
    const name = instance.service.service;
    const row = services.get(name) ?? emptyRow(name);
    services.set(name, row);
    row.instances.push(instance);
    row[aggregatedStatus(instance.checks)]++;
  });
  const encode = (row: ServiceRow, isIndented: boolean): string => textOf(row, isIndented, selection.hasTenants);
  return { kind: 'list', rows: [...services.values()], encode };
}

/** The compact form reuses the text of each instance that has not changed. */
function textOf(row: ServiceRow, isIndented: boolean, hasTenants: boolean): string {
  if (isIndented) return writeIndented(fitting(serviceInstancesRecord.print(row, hasTenants)), '\n    ');
  const summary = encodeJson(serviceSummaryRecord.print(row, hasTenants));
  const instances = row.instances.map((instance) => healthRows.encode(instance, false, hasTenants));
  return `${summary.slice(0, -1)},"Instances":[${instances.join(',')}]}`;
}
