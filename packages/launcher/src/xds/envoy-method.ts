import { DISCOVERY_SERVICE, loadService, type DiscoveryProto, type Received, type Sent } from '@tribune/protocol';

export const ENVOY_PATH = `/${DISCOVERY_SERVICE}/DeltaAggregatedResources`;

interface EnvoyMethod {
  requestDeserialize(bytes: Buffer): Received<DiscoveryProto['DeltaDiscoveryRequest']>;
  responseSerialize(response: Sent<DiscoveryProto['DeltaDiscoveryResponse']>): Buffer;
}

/** Reads and writes the messages of an Envoy's stream. */
export const envoyMethod = (): EnvoyMethod => loadService(DISCOVERY_SERVICE).definition['DeltaAggregatedResources']!;
