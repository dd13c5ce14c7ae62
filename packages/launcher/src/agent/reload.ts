import { isDeepStrictEqual } from 'node:util';
import { agentFields, leavesOf, valueAt, type AgentConfig, type DecodedAgent, type PathedLeaf } from '@tribune/config';
import { isKeyInstalled } from '../host/installed-key';

/** An older name is reloadable if its successor is. */
export function isReloaded({ leaf }: PathedLeaf): boolean {
  const successor = leaf.replacedBy && leavesOf(agentFields).find(({ path }) => path.join('.') === leaf.replacedBy);
  return (successor ? successor.leaf : leaf).isReloadable === true;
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
    telemetry: { ...next.telemetry, hasHostMetrics: running.telemetry.hasHostMetrics },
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
