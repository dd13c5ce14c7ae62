import { issue, type CertificateContent } from '@tribune/formats/x509';
import { trustedCertificates, type ClusterCa } from '@tribune/model';
import { LOOPBACK_NAMES, newSerialNumber } from '../mesh-certificate';
import { keyIn } from '../public-key';
import { BACKDATED_MS, type CaPorts } from './cluster-ca';

export const CERTIFICATE_LIFETIME_MS = 72 * 3_600_000;

export type AgentNames = Pick<CertificateContent, 'commonName' | 'dnsNames' | 'ipAddresses' | 'uris'>;

/** Returns a certificate for these names and for loopback, followed by its chain. PEM. */
export async function signAgent(
  ca: ClusterCa,
  publicKey: string,
  { dnsNames = [], ipAddresses = [], ...names }: AgentNames,
  { clock, random }: CaPorts,
): Promise<string> {
  const nowMs = clock.wallMs();
  const content: CertificateContent = {
    ...names,
    dnsNames: [...new Set([...dnsNames, ...LOOPBACK_NAMES.dnsNames])],
    ipAddresses: [...new Set([...ipAddresses, ...LOOPBACK_NAMES.ipAddresses])],
    serialNumber: newSerialNumber(random),
    notBefore: new Date(nowMs - BACKDATED_MS),
    notAfter: new Date(nowMs + CERTIFICATE_LIFETIME_MS),
    usages: ['clientAuth', 'serverAuth'],
  };
  return (await issue(content, keyIn(publicKey), ca)) + chainOf(ca);
}

/** It has the key of every trusted authority, so that a stranger finds any pin in it. */
const chainOf = (ca: ClusterCa): string => crossSignaturesOf(ca) + (ca.bridge ?? trustedCertificates(ca).at(-1)!);

export const crossSignaturesOf = ({ former }: ClusterCa): string =>
  former.map(({ crossSignature }) => crossSignature).join('');
