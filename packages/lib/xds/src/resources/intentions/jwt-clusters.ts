import type { JwtProvider } from '@tribune/config-entry';
import { extension, seconds, socketAddress, type Message } from '../message';
import { keysCluster } from './jwt-authentication';

type Remote = NonNullable<NonNullable<JwtProvider['JSONWebKeySet']>['Remote']>;
type Certificates = NonNullable<Remote['JWKSCluster']>['TLSCertificates'];

/** Servers from which Envoy gets the keys that verify tokens. */
export const jwtClusters = (providers: readonly JwtProvider[]): readonly Message[] =>
  providers.flatMap(({ Name, JSONWebKeySet }) =>
    JSONWebKeySet?.Remote ? [keysServer(keysCluster(Name), JSONWebKeySet.Remote)] : [],
  );

const DNS_FAMILIES: Readonly<Record<string, string>> = { LOGICAL_DNS: 'ALL', STRICT_DNS: 'V4_PREFERRED' };

function keysServer(name: string, { URI, UseSNI, JWKSCluster }: Remote): Message {
  const { protocol, hostname, port } = new URL(URI);
  const isSecure = protocol === 'https:';
  const type = JWKSCluster?.DiscoveryType || 'STRICT_DNS';
  const address = socketAddress(hostname, Number(port) || (isSecure ? 443 : 80));
  return {
    name,
    type,
    dnsLookupFamily: DNS_FAMILIES[type],
    connectTimeout: JWKSCluster?.ConnectTimeout ? seconds(JWKSCluster.ConnectTimeout) : undefined,
    loadAssignment: { clusterName: name, endpoints: [{ lbEndpoints: [{ endpoint: { address } }] }] },
    transportSocket: isSecure ? tls(UseSNI ? hostname : undefined, JWKSCluster?.TLSCertificates ?? null) : undefined,
  };
}

const tls = (sni: string | undefined, certificates: Certificates): Message =>
  extension('tls', 'envoy.extensions.transport_sockets.tls.v3.UpstreamTlsContext', {
    sni,
    commonTlsContext: { validationContext: validation(certificates) },
  });

function validation(certificates: Certificates): Message {
  const { TrustedCA, CaCertificateProviderInstance: instance } = certificates ?? {};
  const { Filename, EnvironmentVariable, InlineString, InlineBytes } = TrustedCA ?? {};
  const source = {
    filename: Filename || undefined,
    environmentVariable: EnvironmentVariable || undefined,
    inlineString: InlineString || undefined,
    inlineBytes: InlineBytes || undefined,
  };
  return {
    trustedCa: TrustedCA ? source : undefined,
    caCertificateProviderInstance: instance
      ? { instanceName: instance.InstanceName || undefined, certificateName: instance.CertificateName || undefined }
      : undefined,
  };
}
