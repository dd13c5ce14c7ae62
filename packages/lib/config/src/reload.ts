import { isDeepStrictEqual } from 'node:util';
import { usesTls, type TlsSettings } from '@tribune/platform';
import type { AgentConfig, ListenAddress } from './agent-config';
import { buildConfig, systemMachine, type Machine } from './build/build-config';
import { agentFields, leavesOf, valueAt, type PathedLeaf } from './schema/agent-fields';
import { ConfigError, type Problem } from './schema/problem';

const DEFINITION = /^(service|check)s?\b/;

/** An older name is reloadable if its successor is. */
export function isReloaded({ leaf }: PathedLeaf): boolean {
  const successor = leaf.replacedBy && leavesOf(agentFields).find(({ path }) => path.join('.') === leaf.replacedBy);
  return (successor ? successor.leaf : leaf).isReloadable === true;
}

/**
 * Returns the configuration that is in force after a reload: the reloadable keys have their next values, and whatever is computed
 * from them follows. Throws if a service or a check is valid only with the next value of a key that needs a restart. Any other such
 * value just has no effect until then.
 */
export function takenOver(running: AgentConfig, next: AgentConfig, machine: Machine = systemMachine()): AgentConfig {
  const paths = leavesOf(agentFields).flatMap((one) => (isReloaded(one) ? [one.path] : []));
  const keys = paths.reduce((tree, path) => withValue(tree, path, valueAt(next.keys, path)), running.keys);
  const problems: Problem[] = [];
  const before = buildConfig(running.keys, running.isDev, machine, () => undefined);
  const after = buildConfig(keys, running.isDev, machine, (key, message) => {
    if (DEFINITION.test(key)) problems.push({ key, message: `${message} until the agent restarts`, source: '' });
  });
  if (problems.length > 0) throw new ConfigError(problems);
  return {
    ...withChanges(running, before, after),
    // A certificate decides whether these listeners exist, but they open only at the start.
    https: running.https,
    grpcTls: running.grpcTls,
    tls: {
      internalRpc: tlsAfter(running.tls.internalRpc, after.tls.internalRpc, [running.serverRpc], [next.serverRpc]),
      https: tlsAfter(running.tls.https, after.tls.https, running.https, next.https),
      grpc: tlsAfter(running.tls.grpc, after.tls.grpc, running.grpcTls, next.grpcTls),
    },
    // Watches are clients of the HTTP API, and would otherwise have no address.
    watches: running.http.length + running.https.length > 0 ? after.watches : running.watches,
    // An unchanged template can yield other addresses by now.
    dnsRecursors: after.dnsRecursors,
  };
}

/** Listeners move and close only at a restart. Until then, settings that are meant for that time must not expose or break them. */
function tlsAfter(
  own: TlsSettings,
  given: TlsSettings,
  open: readonly ListenAddress[],
  wanted: readonly ListenAddress[],
): TlsSettings {
  if (open.length === 0 || !usesTls(own)) return given;
  if (wanted.length === 0 || !usesTls(given)) return own;
  return own.verifyIncoming && !isDeepStrictEqual(open, wanted) ? { ...given, verifyIncoming: true } : given;
}

function withValue<T>(tree: T, [key, ...rest]: readonly string[], value: unknown): T {
  return { ...tree, [key!]: rest.length === 0 ? value : withValue(tree[key as keyof T], rest, value) };
}

/** Applies the differences between `before` and `after`, so that what the agent has learnt or chosen since its start stays. */
function withChanges<T>(own: T, before: T, after: T): T {
  if (isDeepStrictEqual(before, after)) return own;
  if (isDeepStrictEqual(own, before) || ![own, before, after].every(isRecord)) return after;
  const changed = { ...own };
  for (const key in { ...before, ...after }) changed[key] = withChanges(own[key], before[key], after[key]);
  return changed;
}

const isRecord = (value: unknown): boolean => typeof value === 'object' && value !== null && !Array.isArray(value);
