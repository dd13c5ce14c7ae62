import type { Authorizer } from '@tribune/acl';
import { GATEWAYS, replicatedGateways, type RemoteDatacenters, type Sources } from '@tribune/mesh';
import { ResourceEncoder } from '../codec/resource-encoder';
import type { Resource, ResourceSet } from '../delta/messages';
import { asGuess } from '../delta/versions';
import { loadAssignment } from '../resources/endpoint/load-assignment';
import type { Message } from '../resources/message';
import type { Resources } from '../resources/resources';
import type { RemoteInstances } from './remote-instances';

/** Answers every question. What is not known is replaced with what was known last, or else with no instances. */
export const withGuesses = (remote: RemoteInstances, sources: Sources, authorizer: Authorizer): RemoteDatacenters => ({
  get names() {
    return remote.names;
  },
  answer: (question) =>
    remote.answer(question) ??
    (question.service === GATEWAYS ? replicatedGateways(question.datacenter, sources) : undefined) ??
    remote.lastAnswer(question, authorizer) ??
    [],
});

/**
 * Completes the clusters whose endpoints are not known with guessed ones. Envoy would otherwise wait for them, and take no other
 * cluster or listener meanwhile. Such a cluster is provisional itself, since it can contain its instances' host names and identities.
 */
export function withProvisional(known: ResourceSet, guessed: Resources): ResourceSet {
  const open = [...known.clusters].filter(([, { parts }]) => parts.some((name) => !known.endpoints.has(name)));
  const [clusters, endpoints] = [new Map<string, Message>(), new Map<string, Message>()];
  for (const [name] of open) {
    if (guessed.clusters.has(name)) clusters.set(name, guessed.clusters.get(name)!);
    endpoints.set(name, guessed.endpoints.get(name) ?? loadAssignment(name, []));
  }
  const { resources } = new ResourceEncoder().encode({ clusters, endpoints });
  return {
    ...known,
    clusters: new Map([...known.clusters, ...[...open, ...resources.clusters].map(provisional)]),
    endpoints: new Map([...known.endpoints, ...[...resources.endpoints].map(provisional)]),
  };
}

const provisional = ([name, resource]: readonly [string, Resource]): readonly [string, Resource] => [
  name,
  { ...resource, version: asGuess(resource.version), isProvisional: true },
];
