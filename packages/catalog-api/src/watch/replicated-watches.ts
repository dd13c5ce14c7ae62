import type { Authorizer } from '@tribune/acl';
import type { CatalogApi, Sender, Topic, Watch, WatchEvent } from '@tribune/protocol';
import type { Permit, Permits } from '@tribune/replica';
import type { View } from '@tribune/state-store';
import { instanceProjection } from './projections/instances';
import { nodeProjection } from './projections/nodes';
import { watchedBy, type Projection } from './projections/projection';

/** No server has this history, so a watch that moves to a server starts with a snapshot there. */
const HISTORY = 'replica';

export interface ReplicatedWatchesCollaborators {
  readonly view: View;
  readonly permits: Permits;
  readonly token: () => string;
  readonly origin: Sender;
}

/**
 * Serves the DNS gateway of a client agent with ACLs from the agent's replica. A server then has one subscription for each name
 * instead of a gRPC stream, and the agent resumes all of them together after a failover. Every event is a snapshot, and no
 * watch ends when the leader is lost. `servers` gets all other calls, and the watches that the replica cannot serve.
 */
export function withReplicatedWatches(servers: CatalogApi, collaborators: ReplicatedWatchesCollaborators): CatalogApi {
  const watches: Pick<CatalogApi, 'watch' | 'watchNodes'> = {
    watch(service, options, signal) {
      const atServers = () => servers.watch(service, options, signal);
      if (options.kind || !isOwn(service, options)) return atServers();
      const project = (rules: Authorizer) => instanceProjection(service, options.connect ?? false, rules);
      return replicated(collaborators, { topic: { kind: 'service', service }, project, atServers }, signal);
    },
    watchNodes(options, signal) {
      const { node = '' } = options;
      const atServers = () => servers.watchNodes(options, signal);
      if (!isOwn(node, options)) return atServers();
      const project = (rules: Authorizer) => nodeProjection(rules, node);
      return replicated(collaborators, { topic: { kind: 'node', node }, project, atServers }, signal);
    },
  };
  return Object.assign(Object.create(servers) as CatalogApi, watches);
}

const isOwn = (name: string, { datacenter }: { readonly datacenter?: string }): boolean => name !== '' && !datacenter;

interface Wanted<Item, Key> {
  readonly topic: Topic;
  readonly project: (rules: Authorizer) => Projection<Item, Key>;
  readonly atServers: () => Watch<WatchEvent<Item, Key>>;
}

async function* replicated<Item, Key>(
  { view, permits, token, origin }: ReplicatedWatchesCollaborators,
  { topic, project, atServers }: Wanted<Item, Key>,
  signal: AbortSignal,
): Watch<WatchEvent<Item, Key>> {
  const applicant = { token: token(), origin };
  // DNS clients choose the names, and must not take all of the room that HTTP reads need.
  const permit = view.isCrowdedFor?.(applicant.token, topic) ? undefined : await permits.get(applicant, topic, false);
  // A token that reads a service only through another partition's exports gets no permit.
  yield* permit ? snapshots(view, permit, project(permit.authorizer), signal) : atServers();
}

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
