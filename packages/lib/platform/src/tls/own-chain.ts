import type { X509Certificate } from 'node:crypto';
import { certificatesIn, certificateText } from './certificate-facts';
import type { TlsSettings } from './tls-settings';

/** The public part of a protocol's files. PEM. */
export interface OwnChain {
  /** The certificate comes first, and its intermediates follow in any order. */
  readonly certificate: string;
  readonly authorities: readonly string[];
}

/**
 * Says why the authorities do not trust the certificate, if agents with these settings verify each other. Every authority ends a
 * chain, as in a handshake. Expiry has warnings of its own, so the result does not depend on the time.
 */
export function distrustOf({ certificate, authorities }: OwnChain, settings: TlsSettings): string | undefined {
  const [leaf, ...intermediates] = certificatesIn([certificate]);
  const anchors = certificatesIn(authorities);
  if (!(settings.verifyIncoming || settings.verifyOutgoing) || !leaf || anchors.length === 0) return undefined;
  if (reachesAnchor(leaf, intermediates, anchors)) return undefined;
  const trusted = settings.caFile === '' ? `ca_path ${settings.caPath}` : `ca_file ${settings.caFile}`;
  return (
    `cert_file ${settings.certFile} is not signed by a CA in ${trusted}, so other servers would refuse it ` +
    `(${certificateText(leaf.raw)}). Use a certificate of that CA, append any intermediate CAs to cert_file, ` +
    'or first add the new CA on all agents'
  );
}

function reachesAnchor(
  leaf: X509Certificate,
  intermediates: readonly X509Certificate[],
  anchors: readonly X509Certificate[],
): boolean {
  // The loop also visits what it adds.
  const reached = new Set([leaf]);
  for (const one of reached) {
    if (anchors.some((anchor) => anchor.raw.equals(one.raw) || hasSigned(anchor, one))) return true;
    for (const issuer of intermediates) if (issuer.ca && hasSigned(issuer, one)) reached.add(issuer);
  }
  return false;
}

const hasSigned = (issuer: X509Certificate, one: X509Certificate): boolean =>
  one.checkIssued(issuer) && one.verify(issuer.publicKey);
