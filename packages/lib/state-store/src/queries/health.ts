import { isAnswered, type CheckServiceNode, type HealthCheck, type ServiceInstance } from '@tribune/model';
import { NO_NAME, type StoredName } from '@tribune/tenancy';
import {
  instanceRows,
  instanceTest,
  metaTest,
  nodeWatch,
  serviceWatch,
  type InstanceFilter,
  type Meta,
} from './catalog';
import { indexed } from './indexed';
import { maxIndex, serviceIndex } from './indexed';
import type { ReadTables } from '../tables/tables';
import type { Indexed } from '../view/view';

export interface HealthFilter extends InstanceFilter {
  /** Only instances whose checks are all passing, and those that are protected. */
  readonly passingOnly?: boolean;
}

/** Instances in the order of {@link serviceInstances}, each with the checks of its node and then its own. */
export function serviceHealth(
  tables: ReadTables,
  name: StoredName,
  filter: HealthFilter = {},
): Indexed<readonly CheckServiceNode[]> {
  const { index, value: rows, watch } = instanceRows(tables, name, filter, true);
  const value: CheckServiceNode[] = [];
  const fits = instanceTest(filter);
  for (const service of rows) {
    const node = tables.nodes.get(service.node);
    if (!node || !fits(node, service)) continue;
    const instance = { node, service, checks: instanceChecks(tables, service) };
    if (!filter.passingOnly || isAnswered(instance, true)) value.push(instance);
  }
  return { index, value, watch };
}

/** The checks of its node and then its own. Most nodes have none: then nothing is copied. */
export function instanceChecks(tables: ReadTables, { node, id }: ServiceInstance): readonly HealthCheck[] {
  const ofNode = tables.checks.ofInstance(node, NO_NAME);
  const own = tables.checks.ofInstance(node, id);
  return ofNode.length === 0 ? own : ofNode.concat(own);
}

/** One instance in the form of {@link serviceHealth}. */
export function instanceHealth(tables: ReadTables, service: ServiceInstance): CheckServiceNode | undefined {
  const node = tables.nodes.get(service.node);
  return node && { node, service, checks: instanceChecks(tables, service) };
}

/** Checks of a node, by name only: health endpoints accept no node id. */
export function nodeChecks(tables: ReadTables, node: StoredName): Indexed<readonly HealthCheck[]> {
  return indexed(maxIndex(tables, 'checks'), tables.checks.onNode(node), [nodeWatch(node)]);
}

export function serviceChecks(
  tables: ReadTables,
  service: StoredName,
  filter: { readonly nodeMeta?: Meta } = {},
): Indexed<readonly HealthCheck[]> {
  const all = tables.checks.ofService(service);
  const index = isAsked(filter.nodeMeta)
    ? serviceIndex(tables, service, { connect: false, checks: true })
    : maxIndex(tables, 'checks');
  return indexed(index, onMatchingNodes(tables, all, filter.nodeMeta), [serviceWatch(service, false)]);
}

/** Checks with a status, by node and id; `any` returns all. The status is compared exactly. */
export function checksInState(
  tables: ReadTables,
  state: string,
  filter: { readonly nodeMeta?: Meta } = {},
): Indexed<readonly HealthCheck[]> {
  const all = state === 'any' ? [...tables.checks.rows()] : tables.checks.withStatus(state);
  return isAsked(filter.nodeMeta)
    ? indexed(maxIndex(tables, 'nodes', 'checks'), onMatchingNodes(tables, all, filter.nodeMeta), ['checks', 'nodes'])
    : indexed(maxIndex(tables, 'checks'), all, ['checks']);
}

function isAsked(meta: Meta | undefined): boolean {
  return meta !== undefined && Object.keys(meta).length > 0;
}

function onMatchingNodes(tables: ReadTables, checks: HealthCheck[], wanted: Meta | undefined): HealthCheck[] {
  if (!wanted) return checks;
  const fits = metaTest(wanted);
  return checks.filter((check) => fits(tables.nodes.get(check.node)?.meta));
}
