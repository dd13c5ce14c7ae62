import type { Stream } from '../../clients';
import { TOKENS } from '../../settings';
import type { Found } from '../model';
import { healthyEndpoints } from './envoy-resources';
import type { Watch } from './watches';

const CLUSTERS = 'type.googleapis.com/envoy.config.cluster.v3.Cluster';
const ENDPOINTS = 'type.googleapis.com/envoy.config.endpoint.v3.ClusterLoadAssignment';
const LISTENERS = 'type.googleapis.com/envoy.config.listener.v3.Listener';

interface DiscoveryResponse {
  readonly typeUrl: string;
  readonly nonce: string;
  readonly resources: readonly { readonly name: string; readonly resource: { readonly value: Buffer } }[];
}

/** The sidecar of a service. Like Envoy, it follows clusters, endpoints and listeners, and keeps them while it is cut off. */
export class Sidecar {
  /** By the first part of their names: `public_listener`, or an upstream. */
  readonly listeners = new Map<string, Buffer>();

  constructor(
    private readonly service: string,
    private readonly namespace: string,
  ) {}

  endpointsOf(upstream: string): Watch {
    return {
      ...{ via: `xDS endpoints of ${upstream}`, services: [upstream], selection: 'usable' },
      follow: async ({ cluster, ended }, agent, see) => {
        const service = 'envoy.service.discovery.v3.AggregatedDiscoveryService';
        const call = { service, method: 'DeltaAggregatedResources', token: TOKENS.application } as const;
        const use = (stream: Stream<DiscoveryResponse>): void => this.subscribe(stream, upstream, see);
        return (await cluster.clients.stream(agent, call, ended, use)).text;
      },
    };
  }

  private subscribe(stream: Stream<DiscoveryResponse>, upstream: string, see: (copy: Found[]) => void): void {
    const metadata = { fields: { namespace: { stringValue: this.namespace } } };
    stream.write({ node: { id: `${this.service}-sidecar-proxy`, metadata }, typeUrl: CLUSTERS });
    stream.write({ typeUrl: LISTENERS });
    stream.on('data', ({ typeUrl, nonce, resources }: DiscoveryResponse) => {
      stream.write({ typeUrl, responseNonce: nonce });
      for (const { name, resource } of resources) {
        if (typeUrl === LISTENERS) this.listeners.set(/(\w+):/.exec(name)?.[1] ?? name, resource.value);
        if (typeUrl === ENDPOINTS && name.startsWith(`${upstream}.`)) see(healthyEndpoints(resource.value));
        if (typeUrl === CLUSTERS && name.endsWith('.consul'))
          stream.write({ typeUrl: ENDPOINTS, resourceNamesSubscribe: [name] });
      }
    });
  }
}
