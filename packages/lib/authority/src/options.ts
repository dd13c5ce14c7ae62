import type { AuthorityConfiguration, AuthorityProvider } from '@tribune/model';

/** Consul's `connect.ca_config`. Used when the datacenter has no certificate authority yet. */
export interface CertificateAuthorityOptions {
  /** UUID of the trust domain. @default a new one */
  readonly clusterId?: string;
  /** @default consul */
  readonly provider?: AuthorityProvider;
  /** With the names of the HTTP API, such as `LeafCertTTL`. @default Consul's */
  readonly config?: AuthorityConfiguration['config'];
  /** Client agents get their certificates from this CA. @default false */
  readonly signsAgents?: boolean;
}

/** What Consul's agents have without any configuration. */
const DEFAULT_CONFIG = { LeafCertTTL: '72h', IntermediateCertTTL: '8760h', RootCertTTL: '87600h' };

export const initialConfiguration = ({
  provider = 'consul',
  config,
}: CertificateAuthorityOptions): AuthorityConfiguration => ({
  provider,
  config: { ...DEFAULT_CONFIG, ...config },
  forceWithoutCrossSigning: false,
  generation: 0,
  isCrossSigned: true,
});
