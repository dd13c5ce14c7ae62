import type { Authorizer } from '@tribune/acl';
import type { DirectQuery, Guards } from '@tribune/pipeline';
import type { CatalogApi, Topic, Watch, WatchEvent } from '@tribune/protocol';
import type { View } from '@tribune/state-store';
import { instanceProjection } from '../core/watch/projections/instances';
import { nodeProjection } from '../core/watch/projections/nodes';
import { watchedBy, type Projection } from '../core/watch/projections/projection';

/** No server has this history, so a watch that moves to a server starts with a snapshot there. */
const HISTORY = 'replica';

interface Replica {
  readonly view: View;
  readonly guards: Guards;
}

/**
 * Returns the query with which a client agent serves a watch of its DNS gateway from its replica. A server then has one
 * subscription for each name instead of a gRPC stream, and the agent resumes all of them together after a failover. Every event
 * is a snapshot, and no watch ends when the leader is lost.
 */
export function replicatedWatch(
  replica: Replica,
  method: keyof CatalogApi,
  args: readonly unknown[],
): DirectQuery<unknown> | undefined {
  if (method === 'watch') {
    const [service, { connect = false, kind, datacenter }, signal] = args as Parameters<CatalogApi['watch']>;
    if (service === '' || kind || datacenter) return undefined;
    return queryOf(
      replica,
      { kind: 'service', service },
      (rules) => instanceProjection(service, connect, rules),
      signal,
    );
  }
  if (method !== 'watchNodes') return undefined;
  const [{ node, datacenter }, signal] = args as Parameters<CatalogApi['watchNodes']>;
  if (!node || datacenter) return undefined;
  return queryOf(replica, { kind: 'node', node }, (rules) => nodeProjection(rules, node), signal);
}

const queryOf = <Item, Key>(
  { view, guards }: Replica,
  topic: Topic,
  project: (rules: Authorizer) => Projection<Item, Key>,
  signal: AbortSignal,
): DirectQuery<unknown> => ({
  topics: [topic],
  access: { isFiltered: false },
  crossesTenants: true,
  // DNS clients choose the names, and must not take all of the room that HTTP reads need.
  yieldsRoom: true,
  // The watch ends with the permit. The caller then opens it again, and gets what the token may read by then.
  evaluate: (_tables, read) =>
    guards.of(read).stream(signal, (over) => snapshots(view, project(read.grant.authorizer), over)),
});

async function* snapshots<Item, Key>(
  view: View,
  projection: Projection<Item, Key>,
  signal: AbortSignal,
): Watch<WatchEvent<Item, Key>> {
  let wake = (): void => undefined;
  let unpark = (): void => undefined;
  const interrupt = (): void => wake();
  signal.addEventListener('abort', interrupt);
  try {
    while (!signal.aborted) {
      const woken = new Promise<void>((resolve) => (wake = resolve));
      unpark = view.park(watchedBy(projection, view.tables), interrupt);
      yield { kind: 'snapshot', revision: view.revision, history: HISTORY, items: projection.items(view.tables) };
      await woken;
    }
  } finally {
    signal.removeEventListener('abort', interrupt);
    unpark();
  }
}
