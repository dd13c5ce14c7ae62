import { join } from 'node:path';
import type * as X509 from '@tribune/platform/x509';

const YEAR_MS = 365 * 86_400_000;
const SERVER_NAME = 'server.dc1.consul';

const pathsIn = (directory: string) => ({
  ca_file: join(directory, 'ca.pem'),
  cert_file: join(directory, 'server.pem'),
  key_file: join(directory, 'server-key.pem'),
});

/** Servers have a certificate in a file and verify every connection. Client agents get theirs with `auto_encrypt`. */
export function tlsSettingsOf(isServer: boolean, directory: string): object {
  const { ca_file, ...own } = pathsIn(directory);
  const trust = { ca_file, verify_outgoing: true, verify_server_hostname: true };
  return isServer
    ? { auto_encrypt: { allow_tls: true }, tls: { internal_rpc: { ...trust, ...own, verify_incoming: true } } }
    : { auto_encrypt: { tls: true }, tls: { internal_rpc: trust } };
}

/** The files that these settings name, by path. */
export async function tlsFilesOf(x509: typeof X509, directory: string, nowMs: number): Promise<Record<string, string>> {
  const validity = { notBefore: new Date(nowMs - YEAR_MS), notAfter: new Date(nowMs + 5 * YEAR_MS) };
  const [privateKey, serverKey] = [x509.newPrivateKey(), x509.newPrivateKey()];
  const authority = { ...validity, commonName: 'Agent CA', serialNumber: '01', isAuthority: true };
  const certificate = await x509.selfSign(authority, privateKey);
  const server = { ...validity, commonName: SERVER_NAME, serialNumber: '02', dnsNames: [SERVER_NAME] };
  const issued = await x509.issue({ ...server, usages: ['serverAuth', 'clientAuth'] }, serverKey, {
    certificate,
    privateKey,
  });
  const { ca_file, cert_file, key_file } = pathsIn(directory);
  return { [ca_file]: certificate, [cert_file]: issued, [key_file]: serverKey };
}
