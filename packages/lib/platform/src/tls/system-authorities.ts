import { readdirSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fileErrorText } from '../errors/file-error';
import { IS_WINDOWS, SYSTEM } from '../system/system';

/** Where distributions keep their bundle of certificate authorities. The first one that exists counts. */
const BUNDLES = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/pki/tls/cacert.pem',
  '/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem',
  '/etc/ssl/cert.pem',
];
const DIRECTORIES = ['/etc/ssl/certs', '/etc/pki/tls/certs'];
/** On Windows every user can create these paths. */
const PLACES = IS_WINDOWS ? { bundles: [], directories: [] } : { bundles: BUNDLES, directories: DIRECTORIES };
/** Other errors, such as EMFILE, are temporary, and must not be taken for an empty store. */
const ABSENT = new Set(['ENOENT', 'ENOTDIR', 'EISDIR', 'EACCES', 'ELOOP']);

export const pemBlocks = (text: string): readonly string[] =>
  text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];

/**
 * The certificate authorities that this machine trusts, found as Go finds them: `SSL_CERT_FILE` replaces the bundle, and `SSL_CERT_DIR`
 * the directories. Node's own list stands in on a machine without a bundle, and `NODE_EXTRA_CA_CERTS` adds to all.
 */
export function systemAuthorities(env: NodeJS.ProcessEnv = process.env, places = PLACES): readonly string[] {
  const bundle = places.bundles.map(certificatesAt).find((found) => found.length > 0);
  const directories = env.SSL_CERT_DIR ? env.SSL_CERT_DIR.split(delimiter) : places.directories;
  const files = [env.SSL_CERT_FILE, env.NODE_EXTRA_CA_CERTS, ...directories.flatMap(filesIn)];
  const usual = bundle ? (env.SSL_CERT_FILE ? [] : bundle) : (require('node:tls').rootCertificates as string[]);
  return [...new Set([...usual, ...systemStore(), ...files.flatMap((file) => (file ? certificatesAt(file) : []))])];
}

const systemStore = (): readonly string[] =>
  SYSTEM.hasCertificateStore ? (require('node:tls').getCACertificates('system') as string[]) : [];

/** Names the variables that point at nothing, which would otherwise show only as failing TLS connections. */
export function systemAuthorityWarnings({ SSL_CERT_FILE, SSL_CERT_DIR }: NodeJS.ProcessEnv = process.env): string[] {
  const warningOf = (name: string, path: string, read: (path: string) => readonly string[]): string[] => {
    try {
      return read(path).length > 0 ? [] : [`${name}: ${path} contains no certificate`];
    } catch (error) {
      return [`${name}: ${fileErrorText('open', path, error)}`];
    }
  };
  return [
    ...(SSL_CERT_FILE
      ? warningOf('SSL_CERT_FILE', SSL_CERT_FILE, (path) => pemBlocks(readFileSync(path, 'utf8')))
      : []),
    ...(SSL_CERT_DIR?.split(delimiter).filter(Boolean) ?? []).flatMap((path) =>
      warningOf('SSL_CERT_DIR', path, (directory) => readdirSync(directory)),
    ),
  ];
}

const certificatesAt = (file: string): readonly string[] => orNone(() => pemBlocks(readFileSync(file, 'utf8')));

const filesIn = (directory: string): readonly string[] =>
  orNone(() => readdirSync(directory).map((name) => join(directory, name)));

function orNone(read: () => readonly string[]): readonly string[] {
  try {
    return read();
  } catch (error) {
    if (ABSENT.has((error as NodeJS.ErrnoException).code ?? '')) return [];
    throw error;
  }
}
