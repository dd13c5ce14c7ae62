import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CLUSTER_CA_FILE, trustedCertificates, type ClusterCa } from '@tribune/model';
import { fileErrorText, replacePrivateFile } from '@tribune/platform';

const COPY_FILE = 'cluster-ca.json';

/** Returns a server's copy of the authority, or undefined if the data directory has none. Throws if it is damaged. */
export function readClusterCa(dataPath: string): ClusterCa | undefined {
  const path = join(dataPath, COPY_FILE);
  let text: string;
  try {
    text = readFileSync(path, 'utf8');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw new Error(fileErrorText('read', path, error));
  }
  const ca = parsed(text);
  if (!ca) throw new Error(`${path} is damaged; replace it with the same file of another server`);
  return ca;
}

/** The error of a parser could quote the key, so it is dropped. */
function parsed(text: string): ClusterCa | undefined {
  try {
    const ca = JSON.parse(text) as ClusterCa;
    const [active] = trustedCertificates(ca).map((one) => new X509Certificate(one));
    return Number.isInteger(ca.version) && active!.checkPrivateKey(createPrivateKey(ca.privateKey)) ? ca : undefined;
  } catch {
    return undefined;
  }
}

/** Stores a server's copy of the authority, and the certificates that the server trusts. */
export function writeClusterCa(dataPath: string, ca: ClusterCa): void {
  replacePrivateFile(join(dataPath, COPY_FILE), JSON.stringify(ca));
  writeTrustedCertificates(dataPath, trustedCertificates(ca));
}

/** Replaces `ca.pem`. The certificates are in PEM. */
export function writeTrustedCertificates(dataPath: string, certificates: readonly string[]): void {
  replacePrivateFile(join(dataPath, CLUSTER_CA_FILE), certificates.join(''), 0o644);
}
