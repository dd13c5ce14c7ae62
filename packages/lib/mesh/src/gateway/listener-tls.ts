import type { IngressGateway } from '@tribune/config-entry';

type GatewayTls = IngressGateway['TLS'];

/** A certificate that another server gives to Envoy (SDS). */
export interface SecretSource {
  /** The Envoy cluster of that server. */
  readonly cluster: string;
  readonly name: string;
}

interface Encrypted {
  readonly TLS: Pick<GatewayTls, 'SDS'> | null;
}

/** The certificate of a single service. What it leaves open comes from its listener, then from the gateway. */
export function secretOf({ TLS }: Encrypted, listener: Encrypted, gateway: Encrypted): SecretSource | undefined {
  if (!TLS?.SDS?.CertResource) return undefined;
  const cluster = TLS.SDS.ClusterName || listener.TLS?.SDS?.ClusterName || gateway.TLS?.SDS?.ClusterName;
  return { cluster: cluster ?? '', name: TLS.SDS.CertResource };
}

/** How a gateway encrypts connections from outside of the mesh. */
export interface ListenerTls {
  readonly parameters: Pick<GatewayTls, 'TLSMinVersion' | 'TLSMaxVersion' | 'CipherSuites'>;
  /** Without one, the gateway's own certificate is used. */
  readonly secret: SecretSource | undefined;
}

/** What a listener leaves open comes from the gateway. Undefined: connections are not encrypted. */
export function listenerTls(gateway: GatewayTls, own: GatewayTls | null): ListenerTls | undefined {
  const cluster = own?.SDS?.ClusterName || gateway.SDS?.ClusterName || '';
  const name = own?.SDS?.CertResource || gateway.SDS?.CertResource || '';
  const secret = name === '' ? undefined : { cluster, name };
  if (!secret && !gateway.Enabled && !own?.Enabled) return undefined;
  const parameters = {
    TLSMinVersion: own?.TLSMinVersion || gateway.TLSMinVersion,
    TLSMaxVersion: own?.TLSMaxVersion || gateway.TLSMaxVersion,
    CipherSuites: own?.CipherSuites?.length ? own.CipherSuites : gateway.CipherSuites,
  };
  return { parameters, secret };
}
