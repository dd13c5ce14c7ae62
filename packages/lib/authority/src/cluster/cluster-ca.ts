import { createHash, X509Certificate } from 'node:crypto';
import { newPrivateKey, selfSign } from '@tribune/formats/x509';
import type { ClusterCa } from '@tribune/model';
import type { Clock, Random } from '@tribune/platform';
import { newSerialNumber } from '../mesh-certificate';

export interface CaPorts {
  readonly clock: Pick<Clock, 'wallMs'>;
  readonly random: Random;
}

/** A server signs its certificate as it starts, and one whose clock is a little ahead must still reach the others. */
export const BACKDATED_MS = 3_600_000;
const CA_LIFETIME_MS = 3650 * 86_400_000;

/** Creates the authority of a new cluster. */
export async function newClusterCa(gossipKey: string, { clock, random }: CaPorts): Promise<ClusterCa> {
  const privateKey = newPrivateKey();
  const fromMs = clock.wallMs() - BACKDATED_MS;
  const content = {
    // TLS libraries find an issuer by its name, so no two authorities may share one.
    commonName: `Tribune cluster CA ${Buffer.from(random.bytes(8)).toString('hex')}`,
    isAuthority: true,
    serialNumber: newSerialNumber(random),
    notBefore: new Date(fromMs),
    notAfter: new Date(fromMs + CA_LIFETIME_MS),
  };
  const certificate = await selfSign(content, privateKey);
  return { id: random.uuid(), version: 1, certificate, privateKey, former: [], gossipKey };
}

/** The SHA-256 of a certificate's public key, in hexadecimal. An authority and its cross-signature have the same. */
export const pinOf = (certificate: string | Buffer): string =>
  createHash('sha256')
    .update(new X509Certificate(certificate).publicKey.export({ type: 'spki', format: 'der' }))
    .digest('hex');

/** It follows the clock, so that a cluster that was rebuilt from an old backup does not use a number twice. */
export const nextVersion = ({ version }: ClusterCa, clock: CaPorts['clock']): number =>
  Math.max(version + 1, Math.floor(clock.wallMs()));
