import { join } from 'node:path';
import type * as X509 from '@tribune/platform/x509';

const YEAR_MS = 365 * 86_400_000;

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

type Files = Record<string, string>;

/** Creates a CA for agents. Returns what issues the files that these settings name, by path, for one datacenter. */
export async function agentAuthority(
  x509: typeof X509,
  directory: string,
  nowMs: number,
): Promise<(datacenter: string) => Promise<Files>> {
  const validity = { notBefore: new Date(nowMs - YEAR_MS), notAfter: new Date(nowMs + 5 * YEAR_MS) };
  const [privateKey, serverKey] = [x509.newPrivateKey(), x509.newPrivateKey()];
  const authority = { ...validity, commonName: 'Agent CA', serialNumber: '01', isAuthority: true };
  const certificate = await x509.selfSign(authority, privateKey);
  const { ca_file, cert_file, key_file } = pathsIn(directory);
  return async (datacenter) => {
    const name = `server.${datacenter}.consul`;
    const server = { ...validity, commonName: name, serialNumber: '02', dnsNames: [name] };
    const issuer = { certificate, privateKey };
    const issued = await x509.issue({ ...server, usages: ['serverAuth', 'clientAuth'] }, serverKey, issuer);
    return { [ca_file]: certificate, [cert_file]: issued, [key_file]: serverKey };
  };
}

/** Returns these files for a cluster that has only the datacenter `dc1`. */
export const tlsFilesOf = async (x509: typeof X509, directory: string, nowMs: number): Promise<Files> =>
  (await agentAuthority(x509, directory, nowMs))('dc1');
