import type { CommonState, Upstream, UpstreamTarget } from '@tribune/mesh';
import type { Locality } from '@tribune/model';
import { resolverClusters } from '../cluster/chain-clusters';
import { hasNames } from '../cluster/named-endpoints';
import { ownCluster } from '../cluster/upstream-clusters';
import type { Message } from '../message';
import { Variants } from '../remembered';
import type { Endpoints } from '../resource-lists';
import { loadAssignment, nearestFirst } from './load-assignment';

/** All callers of a service share its endpoints, whatever their own settings are. */
const assignments = new Variants<Message>();

/** The instances behind each cluster of an upstream. Those that are not known yet are left out. */
export function upstreamEndpoints(upstream: Upstream, state: CommonState): readonly Endpoints[] {
  const own = ownCluster(upstream);
  return resolverClusters(upstream, state)
    .flatMap(({ members }) => members)
    .filter(({ target: { endpoints } }) => endpoints && !hasNames(endpoints))
    .map(({ name, target }) =>
      assignmentOf(own ? String(own.name) : name, target, target.isNearestFirst ? state.locality : undefined),
    );
}

function assignmentOf(cluster: string, target: UpstreamTarget, locality: Locality | null | undefined): Endpoints {
  const variant = JSON.stringify({ cluster, locality });
  const make = (): Message =>
    locality === undefined
      ? loadAssignment(cluster, target.endpoints!)
      : nearestFirst(cluster, target.endpoints!, locality);
  return () => assignments.of(target.endpoints!, variant, make);
}
