import type { ConfigInspection } from '@tribune/launcher';
import { LARGEST_SIZES, PEERING } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import type { DatacenterState } from './datacenter-state';
import type { RunningCluster } from './running-cluster';

/** What was inspected. A snapshot has no running cluster, and the configuration files are optional. */
export interface Inspected {
  readonly state: DatacenterState;
  readonly cluster: RunningCluster | undefined;
  readonly config: ConfigInspection | undefined;
  /** The result of the CA's trial, which only a primary datacenter needs. */
  readonly authority: Pick<ConfigInspection, 'problems' | 'warnings'> | undefined;
  readonly objects: Pick<ConfigInspection, 'problems' | 'warnings'>;
}

/** Each of these would stop the migration or lose data. */
export function blockersOf({ state, cluster, config, authority, objects }: Inspected): readonly string[] {
  return [
    ...(config?.problems ?? []),
    ...(authority?.problems ?? []),
    ...[...state.unsupported].map(
      ([what, count]) => `${what}: ${count} would not be imported (import_partial = true accepts that)`,
    ),
    ...objects.problems,
    ...oversizedValues(state.tables),
    ...(cluster?.unhealthyServers ?? []).map((name) => `server ${name} is in the Raft configuration, but not alive`),
    ...streamingAgents(cluster, config),
  ];
}

/** The cutover resets the streams of Consul's agents. One of their queries whose `wait` ends just then returns no instances. */
function streamingAgents(cluster: Inspected['cluster'], config: Inspected['config']): readonly string[] {
  const isStreaming = cluster?.consulAgent && (cluster.consulAgent.usesStreaming || config?.agent?.usesStreaming);
  return isStreaming
    ? [
        'use_streaming_backend: a blocking health query could return no instances during the cutover. Set it to false on every agent of Consul, and restart them',
      ]
    : [];
}

export function warningsOf({ state, config }: Inspected): readonly string[] {
  if (!config) return ["no configuration files were checked: give those of a server, then a client agent's"];
  const peers = config.lacksPeeringPort ? dialingPeers(state.tables) : [];
  return [
    ...config.warnings,
    ...peers.map((peer) => `peer ${peer} connects to port 8503, which Tribune opens only with ports.grpc_tls = 8503`),
  ];
}

function oversizedValues({ kv }: ReadTables): readonly string[] {
  const { kvMaxValueSize } = LARGEST_SIZES;
  return [...kv.rows()]
    .filter(({ value }) => value.length > kvMaxValueSize)
    .map(({ key, value }) => `key ${key} has ${value.length} bytes, and a value can have at most ${kvMaxValueSize}`);
}

const dialingPeers = ({ entries }: ReadTables): readonly string[] =>
  entries
    .ofKind(PEERING)
    .filter(({ value }) => !('contact' in (JSON.parse(value) as object)))
    .map(({ name }) => name);

export function locksOf({ kv, sessions }: ReadTables): readonly string[] {
  const locks: string[] = [];
  for (const { key, session: id } of kv.rows()) {
    const session = id === '' ? undefined : sessions.get(id);
    if (session) locks.push(`${key}: held by ${session.name || 'an unnamed session'} on ${session.node}`);
  }
  return locks;
}
