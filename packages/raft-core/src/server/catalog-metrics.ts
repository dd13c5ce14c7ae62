import { KIND_NAMES } from '@tribune/config-entry';
import type { Metrics } from '@tribune/platform';
import { missingComponents, PEERING, SAVED_SNAPSHOT } from '@tribune/model';
import { usageOf, type Usage, type View } from '@tribune/state-store';
import { displayName, inDefaultTenant, type StoredName } from '@tribune/tenancy';
import type { LanMembers } from './lan-members';

/** What `tribune snapshot agent` registers, if it is given no other name. */
const SNAPSHOT_SERVICE = 'consul-snapshot';

/** An outage of a zone must not flood Prometheus with series. */
const NAMED_NODES_MAX = 20;

type Series<L extends string> = readonly (readonly [Record<L | 'node', string>, number])[];

/** How much there is. Everything is counted when somebody asks. */
export function catalogMetrics(metrics: Metrics, view: View, members: LanMembers): void {
  const usage = usageOfLastChange(view);
  const objects = (): readonly (readonly [{ type: string }, number])[] => {
    const { kv, entries } = view.tables;
    const { services, instances, billable, nodes } = usage();
    const counts = {
      ...{ nodes, services, service_instances: instances, billable_service_instances: billable },
      ...{ kv_entries: kv.size, peerings: entries.ofKind(PEERING).length },
    };
    return Object.entries(counts).map(([type, count]) => [{ type }, count]);
  };
  metrics.computed('tribune_raft_core_objects', 'Rows of the catalog and other objects', objects, ['type']);
  const byKind = (counts: Readonly<Record<string, number>>) =>
    Object.entries(counts).map(([kind, count]) => [{ kind }, count] as const);
  metrics.computed(
    'tribune_raft_core_mesh_instances',
    'Instances that belong to the service mesh',
    () => byKind(usage().meshInstances),
    ['kind'],
  );
  const entries = () => KIND_NAMES.map((kind) => [kind, view.tables.entries.ofKind(kind).length]);
  metrics.computed(
    'tribune_raft_core_config_entries',
    'Configuration entries',
    () => byKind(Object.fromEntries(entries())),
    ['kind'],
  );
  metrics.computed(
    'tribune_raft_core_snapshot_checks',
    'Checks of the service consul-snapshot by node; one that is critical means that a snapshot is missing',
    () => {
      const checks = view.tables.checks.ofService(inDefaultTenant(SNAPSHOT_SERVICE));
      const statuses = ['passing', 'critical'];
      return statuses.flatMap((status) =>
        byNode(
          { status },
          checks.filter((check) => check.status === status).map(({ node }) => node),
        ),
      );
    },
    ['status', 'node'],
  );
  metrics.computed(
    'tribune_raft_core_snapshot_saved_timestamp_seconds',
    'When a snapshot was last saved; 0 if none was',
    () => {
      const { AtMs = 0 } = JSON.parse(view.tables.settings.get(SAVED_SNAPSHOT)?.value ?? '{}') as { AtMs?: number };
      return AtMs / 1000;
    },
  );
  const missing = (): Series<'component'> => {
    const all = members
      .all()
      .flatMap(({ name, status, tags }) =>
        (status === 'alive' ? missingComponents(tags) : []).map((component) => ({ name, component })),
      );
    return [...Map.groupBy(all, ({ component }) => component)].flatMap(([component, nodes]) =>
      byNode(
        { component },
        nodes.map(({ name }) => name),
      ),
    );
  };
  metrics.computed(
    'tribune_raft_core_missing_components',
    'Nodes whose component has been away for longer than the grace period',
    missing,
    ['component', 'node'],
  );
  const alive = (role: string): number =>
    members.all().filter(({ status, tags }) => status === 'alive' && tags.role === role).length;
  metrics.computed(
    'tribune_raft_core_members',
    'Agents that are alive',
    () => [
      [{ role: 'server' }, alive('consul')],
      [{ role: 'client' }, alive('node')],
    ],
    ['role'],
  );
}

/** Counts for each of the first nodes, and for all others together under the empty name. Without any node, that series is 0. */
function byNode<L extends string>(labels: Record<L, string>, nodes: readonly StoredName[]): Series<L> {
  const named = [...Map.groupBy(nodes.toSorted(), displayName)].slice(0, NAMED_NODES_MAX);
  const rest = named.reduce((count, [, own]) => count - own.length, nodes.length);
  const series = named.map(([node, own]) => [{ ...labels, node }, own.length] as const);
  return rest > 0 || named.length === 0 ? [...series, [{ ...labels, node: '' }, rest]] : series;
}

/** Counting takes a look at each instance. */
function usageOfLastChange(view: View): () => Usage {
  let counted: { readonly at: number; readonly usage: Usage } | undefined;
  return () => {
    const { indexes } = view.tables;
    const at = Math.max(indexes.get('services'), indexes.get('nodes'));
    if (counted?.at !== at) counted = { at, usage: usageOf(view.tables) };
    return counted.usage;
  };
}
