import { join } from 'node:path';
import type * as X509 from '@tribune/formats/x509';

const YEAR_MS = 365 * 86_400_000;

type Role = 'server' | 'client';
export type TlsPaths = Readonly<Record<'ca_file' | 'cert_file' | 'key_file', string>>;

export const tlsPathsIn = (directory: string, role: Role = 'server'): TlsPaths => ({
  ca_file: join(directory, 'ca.pem'),
  cert_file: join(directory, `${role}.pem`),
  key_file: join(directory, `${role}-key.pem`),
});

export interface TlsVariant {
  /** Without it, client agents have a certificate in a file, too. @default true */
  readonly hasAutoEncrypt?: boolean;
  /** The certificates also serve HTTPS and gRPC. @default false */
  readonly hasPublicTls?: boolean;
}

interface TlsSettings {
  readonly auto_encrypt?: object;
  readonly tls: { readonly internal_rpc: object; readonly defaults?: object };
}

/** Servers have a certificate in a file and verify every connection. Client agents get theirs with `auto_encrypt`. */
export function tlsSettingsOf(isServer: boolean, directory: string, variant: TlsVariant = {}): TlsSettings {
  const { hasAutoEncrypt = true, hasPublicTls = false } = variant;
  const { ca_file, ...own } = tlsPathsIn(directory, isServer ? 'server' : 'client');
  const hasFile = isServer || !hasAutoEncrypt;
  const trust = { ca_file, verify_outgoing: true };
  const internal_rpc = { ...trust, verify_server_hostname: true, ...(hasFile && { ...own, verify_incoming: true }) };
  return {
    ...(hasAutoEncrypt && { auto_encrypt: isServer ? { allow_tls: true } : { tls: true } }),
    tls: { internal_rpc, ...(hasPublicTls && { defaults: { ...trust, ...(hasFile && own) } }) },
  };
}

type Files = Record<string, string>;

interface Holder {
  /** @default server */
  readonly role?: Role;
  /** The default is the directory of the CA. */
  readonly directory?: string;
  /** The certificate is also valid for `localhost` and 127.0.0.1. */
  readonly isLocal?: boolean;
}

/** Issues the files that these settings name, by path, for one datacenter. */
export type AgentAuthority = (datacenter: string, holder?: Holder) => Promise<Files>;

/** Creates a CA for agents. */
export async function agentAuthority(x509: typeof X509, home: string, nowMs: number): Promise<AgentAuthority> {
  const validity = { notBefore: new Date(nowMs - YEAR_MS), notAfter: new Date(nowMs + 5 * YEAR_MS) };
  const privateKey = x509.newPrivateKey();
  let serial = 0x1000;
  const authority = { ...validity, commonName: 'Agent CA', serialNumber: '01', isAuthority: true };
  const certificate = await x509.selfSign(authority, privateKey);
  return async (datacenter, { role = 'server', directory = home, isLocal = false } = {}) => {
    const name = `${role}.${datacenter}.consul`;
    const [key, serialNumber] = [x509.newPrivateKey(), (++serial).toString(16)];
    const names = isLocal ? { dnsNames: [name, 'localhost'], ipAddresses: ['127.0.0.1'] } : { dnsNames: [name] };
    const subject = { ...validity, commonName: name, serialNumber, ...names };
    const issuer = { certificate, privateKey };
    const issued = await x509.issue({ ...subject, usages: ['serverAuth', 'clientAuth'] }, key, issuer);
    const { ca_file, cert_file, key_file } = tlsPathsIn(directory, role);
    return { [ca_file]: certificate, [cert_file]: issued, [key_file]: key };
  };
}

/** Returns these files for a cluster that has only the datacenter `dc1`. */
export const tlsFilesOf = async (x509: typeof X509, directory: string, nowMs: number): Promise<Files> =>
  (await agentAuthority(x509, directory, nowMs))('dc1');
