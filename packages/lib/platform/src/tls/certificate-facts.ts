import { X509Certificate } from 'node:crypto';
import { pemBlocks } from './system-authorities';

/** A certificate that an agent presents or trusts. `ca_file` includes `ca_path`. */
export interface HeldCertificate {
  readonly source: 'cert_file' | 'ca_file' | 'cluster_ca' | 'issued';
  readonly subject: string;
  /** Unix time in milliseconds. */
  readonly expiryMs: number;
}

export interface HandshakeFailure {
  /** Whose certificate was refused: that of this side as a client or as a server, of the server that it has dialled, or of a client. */
  readonly refused: 'own' | 'served' | 'server' | 'client';
  /** The address of the other side. */
  readonly peer: string;
  /** A sentence that names the certificate. */
  readonly reason: string;
  /** The server's certificate has expired, so nobody else accepts it either. @default false */
  readonly isServerExpired?: boolean;
}

/** A peer chooses the names in its certificate, so their length in a message is limited. */
const NAME_LENGTH_MAX = 200;

const shown = (name = ''): string => name.replaceAll('\n', ', ').slice(0, NAME_LENGTH_MAX);
const nameOf = ({ subject, subjectAltName }: X509Certificate): string => shown(subject || subjectAltName);

/** Of the certificates in these PEM texts, returns the one that expires first, or none. */
export function firstToExpire(source: HeldCertificate['source'], texts: readonly string[]): readonly HeldCertificate[] {
  const all = certificatesIn(texts);
  const held = all.map((one) => ({ source, subject: nameOf(one), expiryMs: Date.parse(one.validTo) }));
  return held.toSorted((a, b) => a.expiryMs - b.expiryMs).slice(0, 1);
}

export const certificatesIn = (texts: readonly string[]): readonly X509Certificate[] =>
  texts.flatMap(pemBlocks).flatMap(readable);

/** Only the first certificate of a file is checked when it is read. */
function readable(pem: string): readonly X509Certificate[] {
  try {
    return [new X509Certificate(pem)];
  } catch {
    return [];
  }
}

/** Identifies a certificate, given as PEM or DER, in a message. */
export function certificateText(encoded: string | Buffer): string {
  const one = new X509Certificate(encoded);
  return `${nameOf(one)}; serial ${shown(one.serialNumber)}; issued by ${shown(one.issuer)}; valid from ${one.validFrom} to ${one.validTo}`;
}
