import type { KeyUsage, Purpose } from './extensions';

/** What a new certificate says. */
export interface CertificateContent {
  /** The subject. @default none */
  readonly commonName?: string;
  /** Hexadecimal. */
  readonly serialNumber: string;
  readonly notBefore: Date;
  readonly notAfter: Date;
  readonly dnsNames?: readonly string[];
  readonly ipAddresses?: readonly string[];
  readonly uris?: readonly string[];
  readonly isAuthority?: boolean;
  /** Of an authority: how many others may be between it and a certificate. @default any number */
  readonly pathLength?: number;
  /** Of an authority: the only domains for which its certificates are valid. */
  readonly permittedDomains?: readonly string[];
  readonly usages?: readonly Purpose[];
  /** @default those of an authority, or for TLS */
  readonly keyUsages?: readonly KeyUsage[];
}

/** PEM. */
export interface Issuer {
  readonly certificate: string;
  readonly privateKey: string;
}
