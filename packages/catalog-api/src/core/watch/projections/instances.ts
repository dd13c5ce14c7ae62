import { canReadRow, may, shownCheck, toRead, type Authorizer } from '@tribune/acl';
import type { CheckServiceNode, ServiceInstance } from '@tribune/model';
import type { InstanceKey } from '@tribune/protocol';
import {
  changesEntry,
  connectTarget,
  connectWatch,
  instanceHealth,
  inTenant,
  isDefaultsOf,
  isPlainInstance,
  linkedGateways,
  mayLeadTo,
  rowBefore,
  serviceHealth,
  type Delta,
  type EntryRow,
  type ReadTables,
} from '@tribune/state-store';
import { DEFAULT_TENANT, isInTenant, lowerCased, type StoredName } from '@tribune/tenancy';
import { PastRows } from '../past-rows';
import type { RevisionChanges } from '../recent-changes';
import { ROW_BYTES, visibleTo, type Projection } from './projection';

/** The instances of a service with their nodes and checks. With `connect`, those that accept its Connect traffic. */
export function instanceProjection(
  service: StoredName,
  connect: boolean,
  rules: Authorizer,
): Projection<CheckServiceNode, InstanceKey> {
  if (connect) return connectProjection(service, rules);
  const name = service.toLowerCase();
  return {
    topics: [{ kind: 'service', service }],
    watch: [`service/${name}`],
    items: (tables) => serviceHealth(visibleTo(rules, tables), service).value,
    ...instanceChanges(rules, () => (one) => one.service.toLowerCase() === name),
  };
}

function connectProjection(service: StoredName, rules: Authorizer): Projection<CheckServiceNode, InstanceKey> {
  const name = service.toLowerCase();
  const isReadable = may(rules, toRead.service(service));
  return {
    topics: [{ kind: 'service', service }],
    watch: (tables) => connectWatch(service, linkedGateways(tables, service)),
    items: (tables) => serviceHealth(visibleTo(rules, tables), service, { connect: true }).value,
    needsSnapshot: (tables, revisions) => isReadable && changesGateways(service, tables, revisions),
    ...instanceChanges(rules, (tables) => {
      const { names } = linkedGateways(tables, service);
      return (one) =>
        isReadable && (connectTarget(one)?.toLowerCase() === name || names.includes(lowerCased(one.service)));
    }),
  };
}

/** Whether one of these revisions can have changed which terminating gateways lead to the service. */
function changesGateways(service: StoredName, tables: ReadTables, revisions: readonly RevisionChanges[]): boolean {
  const { hasWildcard } = linkedGateways(tables, service);
  const decides = (row: EntryRow): boolean => mayLeadTo(row, service) || (hasWildcard && isDefaultsOf(row, service));
  if (revisions.some(({ deltas }) => deltas.some((delta) => changesEntry(delta, decides)))) return true;
  if (!hasWildcard) return false;
  const rows = new PastRows(tables, revisions);
  const isPlain = tables.services.hasPlain(service);
  const isNamed = (one: ServiceInstance | undefined): boolean => one?.service.toLowerCase() === service.toLowerCase();
  for (const { deltas } of revisions) {
    const isTouched = deltas.some(
      (delta) => delta.table === 'services' && (isNamed(delta.row) || isNamed(rowBefore(delta))),
    );
    if (isTouched && rows.someInstance(service, isPlainInstance) !== isPlain) return true;
    rows.apply(deltas);
  }
  return false;
}

/** All instances of a kind, such as `mesh-gateway`. It looks at every instance of the tenant. */
export function kindProjection(
  kind: string,
  rules: Authorizer,
  tenant = DEFAULT_TENANT,
): Projection<CheckServiceNode, InstanceKey> {
  const isOfKind = (one: ServiceInstance): boolean => one.kind === kind && isInTenant(tenant, one.service);
  return {
    topics: [{ kind: 'catalog' }],
    watch: ['nodes', 'services', 'checks'],
    items(given) {
      const tables = visibleTo(rules, inTenant(given, tenant));
      return [...tables.services.rows()].filter(isOfKind).flatMap((one) => instanceHealth(tables, one) ?? []);
    },
    ...instanceChanges(rules, () => isOfKind),
  };
}

function instanceChanges(
  rules: Authorizer,
  choose: (tables: ReadTables) => (one: ServiceInstance) => boolean,
): Pick<Projection<CheckServiceNode, InstanceKey>, 'bytesOf' | 'changes'> {
  return {
    bytesOf: ({ checks }) => checks.reduce((sum, check) => sum + ROW_BYTES + check.output.length, 2 * ROW_BYTES),
    *changes(tables, revisions) {
      const isChosen = choose(tables);
      const isMember = (one: ServiceInstance | undefined): one is ServiceInstance =>
        one !== undefined && isChosen(one) && canReadRow(rules, 'services', one);
      const rows = new PastRows(tables, revisions);
      for (const { revision, deltas } of revisions) {
        const touched = new Map<string, InstanceKey>();
        for (const delta of deltas)
          for (const key of touchedBy(delta, rows)) touched.set(textOf(key).toLowerCase(), key);
        const members = (): readonly CheckServiceNode[] =>
          [...touched.values()]
            .map(({ node, serviceId }) => rows.instance(node, serviceId))
            .filter(isMember)
            .map((one) => visibleHealth(rows.health(one), rules))
            .filter((one) => one !== undefined);
        const before = new Map(members().map((one) => [textOf(keyOf(one)), keyOf(one)]));
        rows.apply(deltas);
        const upserts = members();
        for (const one of upserts) before.delete(textOf(keyOf(one)));
        if (upserts.length + before.size > 0) yield { revision, upserts, removals: [...before.values()] };
      }
    },
  };
}

const keyOf = ({ node, service }: CheckServiceNode): InstanceKey => ({ node: node.node, serviceId: service.id });
const textOf = ({ node, serviceId }: InstanceKey): string => `${node}\0${serviceId}`;

/** Instances whose node, checks or own row this change concerns. */
function touchedBy(delta: Delta, rows: PastRows): readonly InstanceKey[] {
  const everyOn = (node: StoredName): readonly InstanceKey[] =>
    rows.instancesOn(node).map(({ id }) => ({ node, serviceId: id }));
  if (delta.table === 'services') return [{ node: delta.row.node, serviceId: delta.row.id }];
  if (delta.table === 'nodes') return everyOn(delta.row.node);
  if (delta.table !== 'checks') return [];
  const { node, serviceId } = delta.row;
  const before = delta.op === 'put' ? delta.before?.serviceId : undefined;
  if (serviceId === '' || before === '') return everyOn(node);
  const own = { node, serviceId };
  return before === undefined || before === serviceId ? [own] : [own, { node, serviceId: before }];
}

function visibleHealth(one: CheckServiceNode | undefined, rules: Authorizer): CheckServiceNode | undefined {
  if (!one || rules.isUnlimited) return one;
  const checks = one.checks.filter((check) => canReadRow(rules, 'checks', check));
  return { ...one, checks: checks.map((check) => shownCheck(rules, check)) };
}
