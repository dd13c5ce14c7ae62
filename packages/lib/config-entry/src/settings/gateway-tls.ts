import { bool, list, omitEmpty, optional, record, text, type ValueOf } from '@tribune/http-api';
import { tlsProblem } from './tls';

/** Where Envoy gets certificates that Consul does not manage. */
export const secretDiscovery = record('GatewayTLSSDSConfig', {
  ClusterName: omitEmpty(text),
  CertResource: omitEmpty(text),
});

/** How a gateway encrypts connections from outside of the mesh. */
export const gatewayTls = record('GatewayTLSConfig', {
  Enabled: bool,
  SDS: optional(secretDiscovery),
  TLSMinVersion: omitEmpty(text),
  TLSMaxVersion: omitEmpty(text),
  CipherSuites: omitEmpty(list(text)),
});
export type GatewayTls = ValueOf<typeof gatewayTls>;

/** The certificate for the hosts of one service. */
export const serviceTls = record('GatewayServiceTLSConfig', { SDS: optional(secretDiscovery) });

export const gatewayTlsProblem = ({ TLSMinVersion, TLSMaxVersion, CipherSuites }: GatewayTls): string | undefined =>
  tlsProblem({ min: TLSMinVersion, max: TLSMaxVersion, cipherSuites: CipherSuites });

export const routeSecretProblem = (tls: ValueOf<typeof serviceTls> | null): string | undefined =>
  tls?.SDS && tls.SDS.CertResource === ''
    ? 'TLS.SDS.CertResource is required when service TLS.SDS is configured'
    : undefined;
