import type { ServiceQuery } from '@tribune/http-api';
import { shuffle, type Random } from '@tribune/platform';
import type { CheckServiceNode, HealthCheck } from '@tribune/model';
import { metaTest, serviceHealth, serviceIndex, type ReadTables } from '@tribune/state-store';
import { DEFAULT_TENANT, localName, qualify, type StoredName } from '@tribune/tenancy';
import { QueryRun, type QueryResources } from '../queries/query-run';
import { sortNear } from '../catalog/near';

/** After sorting, the node that was asked from is looked for among this many. */
const OWN_NODE_DEPTH = 10;

/** The healthy instances that a query selects, and the protected ones, in random order. `service` is the stored name. */
export function executeQuery(
  tables: ReadTables,
  query: ServiceQuery,
  random: Random,
  options: { readonly connect: boolean; readonly service?: StoredName },
): CheckServiceNode[] {
  const { value } = serviceHealth(tables, options.service ?? qualify(DEFAULT_TENANT, query.Service), {
    connect: query.Connect || options.connect,
    nodeMeta: query.NodeMeta ?? undefined,
  });
  return healthyOf(value, query, random);
}

/** Returns the index of the rows that a query without `Connect` selects from. */
export const rowsIndex = (tables: ReadTables, service: StoredName): number =>
  serviceIndex(tables, service, { connect: false, checks: true });

export async function sortedNear(
  resources: QueryResources,
  tables: ReadTables,
  instances: readonly CheckServiceNode[],
  near: StoredName,
): Promise<readonly CheckServiceNode[]> {
  if (near === '') return instances;
  const run = new QueryRun(resources, () => true);
  const sorted = [...(await sortNear(run, tables, near, instances, ({ node }) => node.node))];
  const own = sorted.slice(0, OWN_NODE_DEPTH).findIndex(({ node }) => node.node.toLowerCase() === near.toLowerCase());
  if (own > 0) [sorted[0], sorted[own]] = [sorted[own]!, sorted[0]!];
  return sorted;
}

/** Selects among the instances of a peer. */
export function selectImported(instances: readonly CheckServiceNode[], query: ServiceQuery, random: Random) {
  const hasMeta = metaTest(query.NodeMeta ?? undefined);
  return healthyOf(
    instances.filter(({ node }) => hasMeta(node.meta)),
    query,
    random,
  );
}

function healthyOf(instances: readonly CheckServiceNode[], query: ServiceQuery, random: Random): CheckServiceNode[] {
  const isHealthy = healthTest(query);
  const hasMeta = metaTest(query.ServiceMeta ?? undefined);
  const hasTags = tagTest(query.Tags ?? []);
  const fits = ({ service, checks }: CheckServiceNode): boolean =>
    (service.isProtected || checks.every(isHealthy)) && hasMeta(service.meta) && hasTags(service.tags);
  return shuffle(instances.filter(fits), random);
}

function healthTest({ OnlyPassing, IgnoreCheckIDs }: ServiceQuery): (check: HealthCheck) => boolean {
  const ignored = new Set(IgnoreCheckIDs);
  return ({ status, checkId }) =>
    status === 'passing' || ignored.has(localName(checkId)) || (status !== 'critical' && !OnlyPassing);
}

/** Whether an instance is healthy. If all are only protected, other places are better. */
export const hasHealthy = (instances: readonly CheckServiceNode[]): boolean =>
  instances.some(({ service }) => !service.isProtected);

/** A tag behind `!` must be missing, all others must be there, in any letter case. */
function tagTest(tags: readonly string[]): (tags: readonly string[] | null) => boolean {
  const given = tags.map((tag) => tag.toLowerCase());
  const forbidden = given.filter((tag) => tag.startsWith('!')).map((tag) => tag.slice(1));
  const required = given.filter((tag) => !tag.startsWith('!'));
  if (given.length === 0) return () => true;
  return (own) => {
    const have = new Set((own ?? []).map((tag) => tag.toLowerCase()));
    return required.every((tag) => have.has(tag)) && !forbidden.some((tag) => have.has(tag));
  };
}
