import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { CodedError, messageOf } from '../errors/coded-error';
import { fileErrorText } from '../errors/file-error';
import type { OwnChain } from './own-chain';
import type { TlsSettings } from './tls-settings';

export class TlsError extends CodedError<{ code: 'TLS_SETTINGS_INVALID'; protocol: string }> {}

/** A certificate with its private key. PEM. */
export interface KeyPair {
  /** With intermediate certificates, if any. */
  readonly certificate: string;
  readonly privateKey: string;
}

export interface TlsFiles {
  /** PEM; each text can contain several. */
  readonly authorities: readonly string[];
  readonly keyPair: KeyPair | undefined;
}

/** Reads and checks the files of one protocol. Throws a {@link TlsError} that names the setting. */
export function readTlsFiles(protocol: string, settings: TlsSettings): TlsFiles {
  const refuse = (problem: string): never => {
    throw new TlsError({ code: 'TLS_SETTINGS_INVALID', protocol }, `tls.${protocol}: ${problem}`);
  };
  const authorities = readAuthorities(settings, refuse);
  const keyPair = readKeyPair(settings, refuse);
  const { verifyIncoming, verifyOutgoing, takesIssued } = settings;
  if (verifyIncoming && authorities.length === 0) refuse('verify_incoming needs certificate authorities (ca_file)');
  if (verifyIncoming && !keyPair && !takesIssued)
    refuse('verify_incoming needs a certificate (cert_file and key_file)');
  if (verifyOutgoing && authorities.length === 0) refuse('verify_outgoing needs certificate authorities (ca_file)');
  return { authorities, keyPair };
}

/** Returns undefined if these files cannot be read here. It needs no private key, which few users may read. */
export function readOwnChain(settings: TlsSettings): OwnChain | undefined {
  const refuse: Refuse = (problem) => {
    throw new Error(problem);
  };
  if (settings.certFile === '' || settings.keyFile === '') return undefined;
  try {
    return {
      certificate: read('cert_file', settings.certFile, refuse),
      authorities: readAuthorities(settings, refuse),
    };
  } catch {
    return undefined;
  }
}

type Refuse = (problem: string) => never;

function readAuthorities({ caFile, caPath }: TlsSettings, refuse: Refuse): readonly string[] {
  if (caFile !== '') return [readAuthority('ca_file', caFile, refuse)];
  if (caPath === '') return [];
  const files = filesIn(caPath, refuse);
  if (files.length === 0) refuse(`ca_path ${caPath} contains no files`);
  return files.map((file) => readAuthority('ca_path', file, refuse));
}

function readAuthority(key: string, file: string, refuse: Refuse): string {
  const pem = read(key, file, refuse);
  const problem = certificateProblem(pem);
  return problem === undefined ? pem : refuse(`${key} ${file} is no certificate: ${problem}`);
}

function filesIn(folder: string, refuse: Refuse): readonly string[] {
  try {
    const names = readdirSync(folder).sort();
    return names.flatMap((name) => {
      const path = join(folder, name);
      return statSync(path).isDirectory() ? filesIn(path, refuse) : [path];
    });
  } catch (error) {
    return refuse(`ca_path: ${fileErrorText('open', folder, error)}`);
  }
}

function readKeyPair({ certFile, keyFile }: TlsSettings, refuse: Refuse): KeyPair | undefined {
  // As in Consul, one without the other counts as none.
  if (certFile === '' || keyFile === '') return undefined;
  const certificate = read('cert_file', certFile, refuse);
  const privateKey = read('key_file', keyFile, refuse);
  const problem = certificateProblem(certificate);
  if (problem !== undefined) refuse(`cert_file ${certFile} is no certificate: ${problem}`);
  if (!matches(certificate, privateKey, (reason) => refuse(`key_file ${keyFile} is no private key: ${reason}`)))
    refuse(`the private key ${keyFile} does not belong to the certificate ${certFile}`);
  return { certificate, privateKey };
}

function matches(certificate: string, privateKey: string, refuse: Refuse): boolean {
  try {
    return new X509Certificate(certificate).checkPrivateKey(createPrivateKey(privateKey));
  } catch (error) {
    const isEncrypted = /BEGIN ENCRYPTED PRIVATE KEY|^Proc-Type: .*ENCRYPTED/m.test(privateKey);
    return refuse(isEncrypted ? 'it is encrypted; save it without a password' : messageOf(error));
  }
}

function read(key: string, file: string, refuse: Refuse): string {
  try {
    return readFileSync(file, 'utf8');
  } catch (error) {
    return refuse(`${key}: ${fileErrorText('open', file, error)}`);
  }
}

function certificateProblem(pem: string): string | undefined {
  try {
    return void new X509Certificate(pem);
  } catch (error) {
    return messageOf(error);
  }
}
