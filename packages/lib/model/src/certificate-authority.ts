import { unscoped } from '@tribune/tenancy';

/** Entries of this kind are the roots that services trust, named by their id. Their value is a {@link CertificateRoot}. */
export const CERTIFICATE_ROOT = 'connect-ca-root';

/** One root certificate of the service mesh ("Connect"), as all may see it. */
export interface CertificateRoot {
  /** SHA-1 of the certificate: hexadecimal pairs with colons. */
  readonly id: string;
  readonly name: string;
  /** Decimal: it may have more digits than a number holds. */
  readonly serialNumber: string;
  /** The subject key identifier of the CA that signs in the primary datacenter, as hexadecimal pairs with colons. */
  readonly signingKeyId: string;
  /** Names the trust domain: `<cluster id>.consul`. */
  readonly clusterId: string;
  /** RFC 3339, in UTC. */
  readonly notBefore: string;
  readonly notAfter: string;
  /** PEM. A company's intermediate is followed by its issuers, as far as they are known. */
  readonly certificate: string;
  /** PEM: this root, signed by the one before it. Who trusts only that one accepts certificates that come with it. */
  readonly intermediates?: readonly string[];
  readonly isActive: boolean;
  /** When another root became the active one. RFC 3339, in UTC. */
  readonly rotatedOutAt?: string;
  /** In a secondary datacenter: since when the primary does not have it. */
  readonly formerSince?: string;
  /** The generation of the last rotation that was forced without cross-signing. Later roots inherit it. */
  readonly forcedGeneration?: number;
  readonly keyType: string;
  readonly keyBits: number;
}

/** Consul's formats have only the lowest 64 bits, whereas Vault's serial numbers have 160. */
export const shortSerialNumber = ({ serialNumber }: CertificateRoot): bigint =>
  BigInt.asUintN(64, BigInt(serialNumber));

/** The entry with the private key. Only servers hold it: client agents subscribe to no entries of this kind. */
export const SIGNING_AUTHORITY = { kind: 'connect-ca', name: unscoped('consul') } as const;

/** Who has the key of the root certificate. */
export const AUTHORITY_PROVIDERS = ['consul', 'vault', 'aws-pca'] as const;
export type AuthorityProvider = (typeof AUTHORITY_PROVIDERS)[number];

/** What is needed to issue certificates. Secret. */
export interface SigningAuthority {
  readonly clusterId: string;
  /** PEM. */
  readonly privateKey: string;
  /** PEM: the certificate of the authority, and those between it and its root. */
  readonly certificate: string;
  /** Who has the key of the root, if not this authority. @default consul */
  readonly provider?: Exclude<AuthorityProvider, 'consul'>;
  /** That of the configuration for which it was made. @default 0 */
  readonly generation?: number;
}

/** The entry with the {@link AuthorityConfiguration}. It may contain a private key. */
export const AUTHORITY_CONFIGURATION = { kind: 'connect-ca', name: unscoped('configuration') } as const;

export interface AuthorityConfiguration {
  readonly provider: string;
  /** As given, with the names of Consul's API. */
  readonly config: Readonly<Record<string, unknown>>;
  readonly forceWithoutCrossSigning: boolean;
  /** Counts the changes that need another key. The leader makes a new authority when there is none for the present number. */
  readonly generation: number;
  /** Whether the next authority is signed by the present one, so that nobody must know its root before. If not, all other roots are deleted. */
  readonly isCrossSigned: boolean;
  /** Certificates that were issued before the last change can be valid until then. Unix time in milliseconds. @default 0 */
  readonly issuedUntilMs?: number;
}
