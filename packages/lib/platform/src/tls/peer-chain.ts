import { X509Certificate } from 'node:crypto';
import type { DetailedPeerCertificate, TLSSocket } from 'node:tls';
import { isIssuer } from './chain';
import { pemBlocks } from './system-authorities';

/** A longer chain of a peer is not followed. */
const CHAIN_MAX = 8;

/** Returns the certificate of the other end, followed by its issuers. Node links them by their names, and checks no signature. */
export function chainOf(socket: TLSSocket): readonly X509Certificate[] {
  const chain: X509Certificate[] = [];
  let next: DetailedPeerCertificate | undefined = socket.getPeerCertificate(true);
  while (next?.raw && chain.length < CHAIN_MAX) {
    chain.push(new X509Certificate(next.raw));
    // A root is its own issuer.
    next = next.issuerCertificate === next ? undefined : next.issuerCertificate;
  }
  return chain;
}

/** Tells whether signatures lead from the first certificate to one of the authorities. */
export function isAnchored(chain: readonly X509Certificate[], authorities: readonly X509Certificate[]): boolean {
  const last = chain.findIndex((member) => authorities.some((authority) => isIssuer(authority, member)));
  return last >= 0 && chain.slice(0, last).every((member, at) => isIssuer(chain[at + 1]!, member));
}

export const parseAuthorities = (authorities: readonly string[]): readonly X509Certificate[] =>
  authorities.flatMap(pemBlocks).map((one) => new X509Certificate(one));
