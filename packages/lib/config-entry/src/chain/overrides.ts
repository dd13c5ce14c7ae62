import { duration, MapReading, record, text } from '@tribune/http-api';
import { meshGateway } from '../kinds/proxy-settings';
import type { ChainOverrides } from './compile';

const type = record('discoveryChainReadRequest', {
  OverrideMeshGateway: meshGateway,
  OverrideProtocol: text,
  OverrideConnectTimeout: duration,
});

export const overridesSchema = type.schema;

const GATEWAY_MODES = ['', 'none', 'local', 'remote'];

/** Reads the body of a request for a chain. A text is the problem. */
export function decodeOverrides(given: unknown): ChainOverrides | string {
  const reading = new MapReading();
  const { OverrideMeshGateway, OverrideProtocol, OverrideConnectTimeout } = type.read(given, reading);
  if (reading.problems.length > 0) return `Request decoding failed: ${reading.problems.join('\n')}`;
  if (!GATEWAY_MODES.includes(OverrideMeshGateway.Mode)) return 'Invalid OverrideMeshGateway.Mode parameter';
  return {
    protocol: OverrideProtocol,
    connectTimeoutNs: OverrideConnectTimeout,
    meshGatewayMode: OverrideMeshGateway.Mode,
  };
}
