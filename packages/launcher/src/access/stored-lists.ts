// DNS needs only some items of these results, so a stored one takes over newer values, and loses the items that are gone.
import type { CheckServiceNode, Node } from '@tribune/model';
import type { InstancesQuery, QueryExecution, QueryResponse, QueryResult, Revisioned } from '@tribune/protocol';
import {
  Conditions,
  encodeConditions,
  placeOf,
  queryKey,
  type ChangesOf,
  type Question,
  type RowChange,
  type ShownRow,
} from '@tribune/replica';
import { inDefaultTenant } from '@tribune/tenancy';
import type { Asked } from './stored-source';

interface Items<Item> {
  readonly shows: Question['shows'];
  readonly rowsOf: (item: Item) => readonly ShownRow[];
  readonly conditionsOf?: (given: readonly Item[]) => string;
  /** Returns undefined if the item no longer belongs to the result. */
  readonly changed: (item: Item, changes: readonly RowChange[]) => Item | undefined;
}

export const rowsOf = ({ node, service, checks }: CheckServiceNode) => [node, service, ...checks];

const changed = <Row extends ShownRow>(row: Row, change: RowChange = {}): Row => ({ ...row, ...change });

const HEALTHY: Items<CheckServiceNode> = {
  shows: 'selection',
  rowsOf,
  changed: (item, [node, service, ...checks]) => ({
    node: changed(item.node, node),
    service: changed(item.service, service),
    checks: item.checks.map((check, at) => changed(check, checks[at])).filter(({ status }) => status),
  }),
};

const revised = <Item>(items: Items<Item>, given: readonly Item[], changesOf: ChangesOf): readonly Item[] | undefined =>
  changesOf(given.map(items.rowsOf), items.conditionsOf?.(given))?.flatMap(
    (changes, at) => (changes && items.changed(given[at]!, changes)) ?? [],
  );

const reviseWatch =
  <Item>(items: Items<Item>): Question['revise'] =>
  (text, changesOf) =>
    JSON.stringify(revised(items, JSON.parse(text) as readonly Item[], changesOf));

const listOf = <Item>(items: Items<Item>): Asked<Revisioned<readonly Item[]>> => ({
  question: {
    shows: items.shows,
    revise(text, changesOf) {
      const list = JSON.parse(text) as Revisioned<readonly Item[]>;
      const value = revised(items, list.value, changesOf);
      return value && JSON.stringify({ ...list, value });
    },
  },
  shownIn: ({ revision, value }) => ({ revision, rows: () => value.flatMap(items.rowsOf) }),
});

export function instancesOf({ passingOnly: onlyPassing = false, tags = [] }: InstancesQuery) {
  const demands = { onlyPassing, tags, ignoredChecks: [] };
  return listOf({ ...HEALTHY, conditionsOf: (given) => encodeConditions(demands, given) });
}

const OF_NODES: Items<Node> = {
  shows: 'nodes',
  rowsOf: (node) => [node],
  changed: (node, [change]) => changed(node, change),
};

export const [reviseInstances, reviseNodes] = [reviseWatch(HEALTHY), reviseWatch(OF_NODES)];

export const NODES = listOf(OF_NODES);
/** These are the instances with one address, whatever their tags. */
export const ADDRESSES = listOf<CheckServiceNode>({
  shows: 'addresses',
  rowsOf: ({ node, service }) => [node, service],
  changed: (item, [, service]) =>
    (service?.address ?? item.service.address) === item.service.address ? item : undefined,
});

const reviseQuery: Question['revise'] = (text, changesOf) => {
  const { value, ...response } = JSON.parse(text) as QueryResponse;
  const instances = revised({ ...HEALTHY, conditionsOf: () => value!.conditions ?? '' }, value!.instances, changesOf);
  return instances && JSON.stringify({ ...response, value: { ...value, instances } });
};

function rowsOfResult({
  service,
  instances,
  datacenter,
  failovers,
  conditions = '',
}: QueryResult): readonly ShownRow[] {
  const { peer } = new Conditions(conditions);
  // Without the name of its peer, it is compared only with other results of its query.
  if (datacenter === '' && peer === '') return [{ service: inDefaultTenant(service), place: '/' }];
  const place = peer ? placeOf('', peer) : failovers > 0 ? placeOf(datacenter) : undefined;
  return [{ service: inDefaultTenant(service), place }, ...instances.flatMap(rowsOf)];
}

export function resultOfQuery({ query: name, limit, connect, datacenter }: QueryExecution): Asked<QueryResponse> {
  const query = queryKey(name, datacenter, connect);
  return {
    question: { shows: 'selection', query, limit, revise: reviseQuery },
    shownIn: ({ revision, value, isFiltered }) =>
      value && { revision, rows: () => rowsOfResult(value), isWhole: !isFiltered },
  };
}
