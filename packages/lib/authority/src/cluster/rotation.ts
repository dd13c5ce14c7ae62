import { X509Certificate } from 'node:crypto';
import { crossSign } from '@tribune/formats/x509';
import type { ClusterCa } from '@tribune/model';
import { newSerialNumber } from '../mesh-certificate';
import { CERTIFICATE_LIFETIME_MS, crossSignaturesOf } from './agent-certificate';
import { newClusterCa, nextVersion, type CaPorts } from './cluster-ca';

/** Each adds a certificate to the chain of every handshake. */
export const FORMER_MAX = 3;

/** Returns a new authority that trusts none of the present ones. */
export async function replaced(ca: ClusterCa, ports: CaPorts): Promise<ClusterCa> {
  return { ...(await newClusterCa(ca.gossipKey, ports)), id: ca.id, version: nextVersion(ca, ports.clock) };
}

/** Returns a new authority that the present one has signed, so that agents accept it before they know it. */
export async function rotated(ca: ClusterCa, ports: CaPorts): Promise<ClusterCa> {
  const next = await replaced(ca, ports);
  const { validFromDate: notBefore, validToDate: notAfter } = new X509Certificate(next.certificate);
  const validity = { notBefore, notAfter, serialNumber: newSerialNumber(ports.random) };
  const crossSignature = await crossSign(next.certificate, validity, ca);
  const latest = { certificate: ca.certificate, crossSignature, replacedAtMs: Math.floor(ports.clock.wallMs()) };
  return { ...next, former: [latest, ...ca.former], bridge: ca.bridge };
}

/** Returns when the last certificate of a former authority expires, or undefined if there is none. Unix time in milliseconds. */
export const retirementMsOf = ({ former: [latest] }: ClusterCa): number | undefined =>
  latest && latest.replacedAtMs + CERTIFICATE_LIFETIME_MS;

export const retired = (ca: ClusterCa, { clock }: Pick<CaPorts, 'clock'>): ClusterCa => ({
  ...ca,
  former: [],
  bridge: crossSignaturesOf(ca),
  version: nextVersion(ca, clock),
});
