import type { Authorizer } from '@tribune/acl';
import type { DirectQuery } from '@tribune/pipeline';
import type { CatalogApi, Topic, Watch, WatchEvent } from '@tribune/protocol';
import type { Permit } from '@tribune/replica';
import type { View } from '@tribune/state-store';
import { instanceProjection } from '../../watch/projections/instances';
import { nodeProjection } from '../../watch/projections/nodes';
import { watchedBy, type Projection } from '../../watch/projections/projection';

/** No server has this history, so a watch that moves to a server starts with a snapshot there. */
const HISTORY = 'replica';

/**
 * Returns the query with which a client agent with ACLs serves a watch of its DNS gateway from its replica. A server then has one
 * subscription for each name instead of a gRPC stream, and the agent resumes all of them together after a failover. Every event
 * is a snapshot, and no watch ends when the leader is lost.
 */
export function replicatedWatch(
  view: View,
  method: keyof CatalogApi,
  args: readonly unknown[],
): DirectQuery<unknown> | undefined {
  if (method === 'watch') {
    const [service, { connect = false, kind, datacenter }, signal] = args as Parameters<CatalogApi['watch']>;
    if (service === '' || kind || datacenter) return undefined;
    return queryOf(view, { kind: 'service', service }, (rules) => instanceProjection(service, connect, rules), signal);
  }
  if (method !== 'watchNodes') return undefined;
  const [{ node, datacenter }, signal] = args as Parameters<CatalogApi['watchNodes']>;
  if (!node || datacenter) return undefined;
  return queryOf(view, { kind: 'node', node }, (rules) => nodeProjection(rules, node), signal);
}

const queryOf = <Item, Key>(
  view: View,
  topic: Topic,
  project: (rules: Authorizer) => Projection<Item, Key>,
  signal: AbortSignal,
): DirectQuery<unknown> => ({
  topics: [topic],
  access: { isFiltered: false },
  crossesTenants: true,
  // DNS clients choose the names, and must not take all of the room that HTTP reads need.
  yieldsRoom: true,
  evaluate: (_tables, { permit, grant }) => snapshots(view, permit!, project(grant.authorizer), signal),
});

/** Ends with the permit; the caller then opens the watch again, and gets what the token may read by then. */
async function* snapshots<Item, Key>(
  view: View,
  permit: Permit,
  projection: Projection<Item, Key>,
  signal: AbortSignal,
): Watch<WatchEvent<Item, Key>> {
  let wake = (): void => undefined;
  let unpark = (): void => undefined;
  const interrupt = (): void => wake();
  const release = permit.hold(interrupt);
  signal.addEventListener('abort', interrupt);
  try {
    while (!signal.aborted && permit.isCurrent) {
      const woken = new Promise<void>((resolve) => (wake = resolve));
      unpark = view.park(watchedBy(projection, view.tables), interrupt);
      yield { kind: 'snapshot', revision: view.revision, history: HISTORY, items: projection.items(view.tables) };
      await woken;
    }
  } finally {
    signal.removeEventListener('abort', interrupt);
    unpark();
    release();
  }
}
