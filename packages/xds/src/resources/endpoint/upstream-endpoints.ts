import type { CommonState, Upstream } from '@tribune/mesh';
import { resolverClusters } from '../cluster/chain-clusters';
import { hasNames } from '../cluster/named-endpoints';
import { ownCluster } from '../cluster/upstream-clusters';
import type { Message } from '../message';
import { Variants } from '../remembered';
import { loadAssignment, nearestFirst } from './load-assignment';

/** All callers of a service share its endpoints, whatever their own settings are. */
const assignments = new Variants<Message>();

/** The instances behind each cluster of an upstream. Envoy waits for those that are not known yet. */
export function upstreamEndpoints(upstream: Upstream, state: CommonState): readonly Message[] {
  const own = ownCluster(upstream);
  return resolverClusters(upstream, state)
    .flatMap(({ members }) => members)
    .flatMap(({ name, target: { endpoints, isNearestFirst } }) => {
      if (!endpoints || hasNames(endpoints)) return [];
      const known = own ? String(own.name) : name;
      const locality = isNearestFirst ? state.locality : undefined;
      return [
        assignments.of(endpoints, JSON.stringify({ known, locality }), () =>
          locality === undefined ? loadAssignment(known, endpoints) : nearestFirst(known, endpoints, locality),
        ),
      ];
    });
}
