import { isDeepStrictEqual } from 'node:util';
import { agentFields, leavesOf, valueAt, type AgentConfig, type DecodedAgent, type PathedLeaf } from '@tribune/config';
import { isKeyInstalled } from '../host/installed-key';

/** The keys that a running agent takes over. A group stands for all its keys. */
const RELOADED = [
  'acl.tokens',
  'check',
  'checks',
  'config_entries',
  'discard_check_output',
  'dns_config',
  'enable_debug',
  'limits.grpc_max_conns_per_client',
  'limits.http_max_conns_per_client',
  'limits.request_limits',
  'limits.rpc_max_burst',
  'limits.rpc_max_conns_per_client',
  'limits.rpc_rate',
  'log_level',
  'max_cluster_level',
  'node_meta',
  'raft_snapshot_threshold',
  'raft_trailing_logs',
  'recursors',
  'service',
  'services',
  'telemetry',
  'tls',
  'watches',
];

/** These keys are in such a group, but need a restart. */
const NOT_RELOADED = /^(acl\.tokens\.initial_management|telemetry\.(statsd|statsite|dogstatsd)_\w+)$/;

export function isReloaded({ path, leaf }: PathedLeaf): boolean {
  const key = leaf.replacedBy ?? path.join('.');
  return !NOT_RELOADED.test(key) && RELOADED.some((one) => key === one || key.startsWith(`${one}.`));
}

/** The configuration that is in force after a reload: what a running agent does not take over stays as it is. */
export function takenOver(running: AgentConfig, next: AgentConfig): AgentConfig {
  return {
    ...running,
    keys: reloadedKeys(running.keys, next.keys),
    nodeMeta: next.nodeMeta,
    services: next.services,
    checks: next.checks,
    watches: next.watches,
    telemetry: next.telemetry,
    tls: next.tls,
    dnsServiceTtlMs: next.dnsServiceTtlMs,
    dnsRecursors: next.dnsRecursors,
    configEntries: next.configEntries,
    log: { ...running.log, level: next.log.level },
    accessControl: { ...running.accessControl, tokens: next.accessControl.tokens },
  };
}

function reloadedKeys(running: DecodedAgent, next: DecodedAgent): DecodedAgent {
  return leavesOf(agentFields)
    .filter(isReloaded)
    .reduce((keys, { path }) => withValue(keys, path, valueAt(next, path)), running);
}

function withValue<T>(tree: T, [key, ...rest]: readonly string[], value: unknown): T {
  return { ...tree, [key!]: rest.length === 0 ? value : withValue(tree[key as keyof T], rest, value) };
}

/** The keys of the files whose new values are in force only after a restart. */
export function keysForRestart(running: AgentConfig, next: AgentConfig): readonly string[] {
  return leavesOf(agentFields)
    .filter(({ leaf }) => leaf.support.kind === 'served')
    .filter(({ path }) => !isDeepStrictEqual(valueAt(running.keys, path), valueAt(next.keys, path)))
    .map(({ path }) => path.join('.'))
    .filter((key) => key !== 'encrypt' || !isKeyInstalled(next));
}
