import { partitionOfName, type ServiceInstance } from '@tribune/model';
import type { WatchKey } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { apiGatewayState, type ApiGatewayState } from './api-gateway/api-gateway';
import { readingOf } from './configuration';
import { ingressGatewayState, type IngressGatewayState } from './ingress/ingress-gateway';
import { meshGatewayState, type MeshGatewayState } from './mesh-gateway/mesh-gateway';
import { RecordedCatalog } from './recorded-catalog';
import { sidecarState, type Sidecar } from './sidecar/sidecar';
import type { RemoteQuestion, Sources } from './sources';
import { terminatingGatewayState, type TerminatingGatewayState } from './terminating/terminating-gateway';
import type { Surroundings } from './surroundings';
import { trustIn } from './trust';

/** Everything that one proxy or gateway needs. */
export type ProxyState = Sidecar | IngressGatewayState | TerminatingGatewayState | MeshGatewayState | ApiGatewayState;

export interface ProxyResult {
  /** Undefined while no proxy has this id, and for a mesh gateway while the datacenters are not known. */
  readonly state: ProxyState | undefined;
  /** What was read: the result stays the same until one of these changes. */
  readonly watch: readonly WatchKey[];
  /** The same keys in groups. Proxies that share a result have the same array for it. */
  readonly watchGroups: readonly (readonly WatchKey[])[];
  /** What other datacenters were asked. The same holds for their answers. */
  readonly asked: readonly RemoteQuestion[];
}

/** @param id of the instance that is the proxy: `web-sidecar-proxy` */
export function proxyState(sources: Sources, node: StoredName, id: StoredName): ProxyResult {
  const { recorder, configuration } = readingOf(sources, partitionOfName(node));
  const catalog = new RecordedCatalog(sources, recorder, configuration.partition);
  const instance = catalog.instance(node, id);
  const trust = trustIn(configuration);
  const state = instance && stateOf(instance, { configuration, catalog, sources, trust });
  const { whole } = recorder;
  return {
    state,
    get watch() {
      return whole.watch;
    },
    watchGroups: whole.watchGroups,
    asked: whole.remote.map(({ question }) => question),
  };
}

function stateOf(instance: ServiceInstance, surroundings: Surroundings): ProxyState | undefined {
  switch (instance.kind) {
    case 'connect-proxy':
      return sidecarState(instance, surroundings);
    case 'ingress-gateway':
      return ingressGatewayState(instance, surroundings);
    case 'terminating-gateway':
      return terminatingGatewayState(instance, surroundings);
    case 'mesh-gateway':
      return meshGatewayState(instance, surroundings);
    case 'api-gateway':
      return apiGatewayState(instance, surroundings);
    default:
      return undefined;
  }
}
