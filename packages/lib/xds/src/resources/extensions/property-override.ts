import { PATCHED_MESSAGES, type ExtensionNamed, type Patch } from '@tribune/config-entry';
import type { ProxyState, Upstream } from '@tribune/mesh';
import { resolverClusters } from '../cluster/chain-clusters';
import { LOCAL_APP } from '../cluster/local-cluster';
import type { Message } from '../message';
import { currentEndpoints, type ResourceLists } from '../resource-lists';
import { listenerDirection } from './filters';
import { patchedMessage } from './patched-message';
import { serviceNamed, upstreamsOf } from './target';

/** What a resource is for. */
interface Purpose {
  readonly direction: string;
  /** Of outbound resources, if an upstream needs them. */
  readonly upstream?: Upstream | undefined;
}

/** Changes single fields of resources. */
export function withPatches(
  resources: ResourceLists,
  { given }: ExtensionNamed<'builtin/property-override'>,
  state: ProxyState,
): ResourceLists {
  const upstreams = upstreamsOf(state);
  const patched = (type: string, message: Message, purpose: Purpose): Message =>
    (given.Patches ?? [])
      .filter(({ ResourceFilter }) => ResourceFilter.ResourceType === type && isFor(purpose, ResourceFilter, state))
      .reduce((result, patch) => patchedMessage(PATCHED_MESSAGES[type]!, result, patch), message);
  const assignment = (message: Message, cluster: unknown): Message =>
    patched('cluster-load-assignment', message, clusterPurpose(cluster, upstreams));
  return {
    ...resources,
    clusters: resources.clusters.map((cluster) => {
      const { loadAssignment, ...rest } = patched('cluster', cluster, clusterPurpose(cluster.name, upstreams));
      return loadAssignment ? { ...rest, loadAssignment: assignment(loadAssignment as Message, cluster.name) } : rest;
    }),
    endpoints: resources.endpoints.map((listed) => () => {
      const message = currentEndpoints(listed);
      return assignment(message, message.clusterName);
    }),
    listeners: resources.listeners.map((one) => patched('listener', one, listenerPurpose(one, upstreams))),
    routes: resources.routes.map((one) => patched('route', one, outbound(one.name, upstreams))),
  };
}

const isFor = (
  { direction, upstream }: Purpose,
  { TrafficDirection, Services }: Patch['ResourceFilter'],
  state: ProxyState,
): boolean =>
  TrafficDirection === direction &&
  (!Services?.length || Services.some((one) => serviceNamed(one, state) === upstream?.chain.service));

const outbound = (id: unknown, upstreams: readonly Upstream[]): Purpose => ({
  direction: 'outbound',
  upstream: upstreams.find((upstream) => upstream.id === id),
});

const listenerPurpose = (listener: Message, upstreams: readonly Upstream[]): Purpose => ({
  ...outbound(String(listener.name).split(':')[0], upstreams),
  direction: listenerDirection(listener),
});

const clusterPurpose = (cluster: unknown, upstreams: readonly Upstream[]): Purpose =>
  cluster === LOCAL_APP
    ? { direction: 'inbound' }
    : { direction: 'outbound', upstream: upstreams.find((upstream) => uses(upstream, cluster)) };

const uses = (upstream: Upstream, cluster: unknown): boolean =>
  resolverClusters(upstream).some(
    ({ name, members }) => name === cluster || members.some((one) => one.name === cluster),
  );
