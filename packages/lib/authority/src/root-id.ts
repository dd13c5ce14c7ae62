import { X509Certificate } from 'node:crypto';

/** SHA-1: hexadecimal pairs with colons. */
export const rootId = (certificate: string): string => new X509Certificate(certificate).fingerprint.toLowerCase();

/** False for the authority of a secondary datacenter. */
export function isRoot(certificate: string): boolean {
  const parsed = new X509Certificate(certificate);
  return parsed.checkIssued(parsed);
}
