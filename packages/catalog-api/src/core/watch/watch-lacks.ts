import { lacksAmong, toRead, type Grant, type Requirement } from '@tribune/acl';
import type { ServiceInstance } from '@tribune/model';
import { inTenant, type ReadTables } from '@tribune/state-store';
import { inPartition, tenantOf, type StoredName, type Tenant } from '@tribune/tenancy';

/** Lists the permissions for the rows that a watch is about. */
export type Needs = (tables: ReadTables, grant: Grant) => readonly Requirement[];

/** Watchers share their snapshot, so a new one must not cost a look at each row of a long list. */
const ROWS_MAX = 256;

const first = <Row>(rows: Iterable<Row>): readonly Row[] => Iterator.from(rows).take(ROWS_MAX).toArray();

const forInstances = (instances: Iterable<ServiceInstance>): readonly Requirement[] =>
  first(instances).flatMap((one) => [toRead.instance(one), toRead.node(one.node)]);

/** A watch often begins before its rows exist, so the name that it asks for counts without them. */
export const needsOf = {
  key:
    (key: StoredName): Needs =>
    () => [toRead.key(key)],
  keys:
    (prefix: StoredName): Needs =>
    ({ kv }) => {
      const needed: Requirement[] = [];
      kv.eachWithPrefix(prefix, ({ key }) => needed.push(toRead.key(key)) < ROWS_MAX);
      return needed;
    },
  service:
    (service: StoredName): Needs =>
    ({ services }, { authorizer }) => {
      const readsNodes = authorizer.allowsAny('node', 'read', tenantOf(service));
      const anyNode = readsNodes ? [] : [toRead.node(inPartition(tenantOf(service).partition, ''))];
      return [toRead.service(service), ...anyNode, ...forInstances(services.named(service))];
    },
  node:
    (node: StoredName): Needs =>
    () => [toRead.node(node)],
  onNode:
    (node: StoredName, tenant: Tenant): Needs =>
    (tables) => [toRead.node(node), ...forInstances(inTenant(tables, tenant).services.onNode(node))],
  services:
    (tenant: Tenant): Needs =>
    (tables) =>
      forInstances(inTenant(tables, tenant).services.rows()),
  nodes:
    (tenant: Tenant): Needs =>
    (tables) =>
      first(inTenant(tables, tenant).nodes.rows()).map(({ node }) => toRead.node(node)),
} as const;

/** Notes what a new watch does not get to see. */
export function noteWatch(grant: Grant, needs: Needs | undefined, tables: ReadTables): void {
  if (needs) grant.noteLacks?.(lacksAmong(grant.authorizer, needs(tables, grant)));
}
