import { DISCOVERY_SERVICE, loadService, type DiscoveryProto, type Received } from '@tribune/protocol';

export const ENVOY_PATH = `/${DISCOVERY_SERVICE}/DeltaAggregatedResources`;

interface EnvoyMethod {
  requestDeserialize(bytes: Buffer): Received<DiscoveryProto['DeltaDiscoveryRequest']>;
  responseDeserialize(bytes: Buffer): Received<DiscoveryProto['DeltaDiscoveryResponse']>;
}

/** Reads the messages of an Envoy's stream. */
export const envoyMethod = (): EnvoyMethod => loadService(DISCOVERY_SERVICE).definition['DeltaAggregatedResources']!;
