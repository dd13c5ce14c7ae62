import type { CertificateContent } from '@tribune/formats/x509';
import type { Clock, Random } from '@tribune/platform';

/** Certificates begin in the past, because clocks differ. */
export const CLOCK_SKEW_MS = 60_000;

/** The certificate of every agent has these names. */
export const LOOPBACK_NAMES = { dnsNames: ['localhost'], ipAddresses: ['127.0.0.1', '::1'] } as const;

export interface MeshIdentity {
  /** SPIFFE. */
  readonly uri: string;
  readonly dnsNames: readonly string[];
  readonly ipAddresses: readonly string[];
}

/** What Consul writes into the certificates of services and agents: no subject, and the identity as a URI. */
export function meshCertificate(
  { uri, dnsNames, ipAddresses }: MeshIdentity,
  ttlMs: number,
  { clock, random }: { readonly clock: Clock; readonly random: Random },
): CertificateContent {
  const fromMs = clock.wallMs() - CLOCK_SKEW_MS;
  return {
    serialNumber: newSerialNumber(random),
    notBefore: new Date(fromMs),
    notAfter: new Date(fromMs + ttlMs),
    uris: [uri],
    dnsNames,
    ipAddresses,
    usages: ['clientAuth', 'serverAuth'],
    keyUsages: ['digitalSignature', 'keyEncipherment', 'dataEncipherment', 'keyAgreement'],
  };
}

/** Consul counts, for which the servers must agree each time. The first digits make the number positive. */
export const newSerialNumber = (random: Random): string => `01${Buffer.from(random.bytes(15)).toString('hex')}`;
