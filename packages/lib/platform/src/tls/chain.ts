import { X509Certificate } from 'node:crypto';

/** A certificate, and those between it and a root, one after the other. PEM. */
export const certificatesIn = (pem: string): readonly string[] =>
  pem.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g)?.map((one) => `${one}\n`) ?? [];

/** Whether this authority has signed a certificate of the chain. */
export function leadsTo(chain: string, authority: string): boolean {
  const issuer = new X509Certificate(authority);
  return certificatesIn(chain).some((member) => isIssuer(issuer, new X509Certificate(member)));
}

export const isIssuer = (issuer: X509Certificate, of: X509Certificate): boolean =>
  of.checkIssued(issuer) && of.verify(issuer.publicKey);
