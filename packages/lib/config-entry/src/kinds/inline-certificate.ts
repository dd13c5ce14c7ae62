import { createPrivateKey, X509Certificate, type KeyObject } from 'node:crypto';
import { quoteGo, record, text, type ValueOf } from '@tribune/http-api';
import { firstProblem, head, listOf, meta, metaProblems, type Kind } from '../kind';
import { isDomainName } from '../settings/host-name';
import { pemBlocks, type PemBlock } from '../settings/pem';

const type = record('InlineCertificateConfigEntry', { ...head, Certificate: text, PrivateKey: text, ...meta });
export type InlineCertificate = ValueOf<typeof type>;

/** A certificate with its key, for API gateways. */
export const inlineCertificate: Kind<InlineCertificate> = {
  kind: 'inline-certificate',
  type,
  problemOf: (entry) =>
    firstProblem(
      () => listOf(metaProblems(entry.Meta)),
      () => pairProblem(pemBlocks(entry.Certificate), pemBlocks(entry.PrivateKey)),
    ),
};

function pairProblem(certificates: readonly PemBlock[], keys: readonly PemBlock[]): string | undefined {
  if (keys.length === 0) return 'failed to parse private key PEM';
  const weak = rsaProblem(keys[0]!);
  if (weak !== undefined) return weak;
  if (certificates.length === 0) return 'failed to parse certificate PEM';
  const certificate = valueOr(() => new X509Certificate(certificates[0]!.content));
  if (!certificate) return 'failed to parse certificate: x509: malformed certificate';
  const block = keys.find(({ label }) => label.endsWith('PRIVATE KEY'));
  if (!block) return 'tls: found a certificate rather than a key in the PEM for the private key';
  const key = keyOf(block);
  if (!key) return 'tls: failed to parse private key';
  return keyProblem(certificate, key) ?? hostsProblem(certificate);
}

function valueOr<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

const ENCODINGS = ['pkcs8', 'pkcs1', 'sec1'] as const;

/** The label does not always tell the encoding. */
function keyOf({ content }: PemBlock): KeyObject | undefined {
  for (const encoding of ENCODINGS) {
    const key = valueOr(() => createPrivateKey({ key: content, format: 'der', type: encoding }));
    if (key) return key;
  }
  return undefined;
}

const RSA_BITS_MIN = 2048;

/** Envoy silently refuses short keys. As in Consul, only keys with this label are checked. */
function rsaProblem({ label, content }: PemBlock): string | undefined {
  if (label !== 'RSA PRIVATE KEY') return undefined;
  const key = valueOr(() => createPrivateKey({ key: content, format: 'der', type: 'pkcs1' }));
  if (!key) return 'x509: failed to parse private key';
  return (key.asymmetricKeyDetails?.modulusLength ?? 0) < RSA_BITS_MIN
    ? `key length must be at least ${RSA_BITS_MIN} bits`
    : undefined;
}

function keyProblem(certificate: X509Certificate, key: KeyObject): string | undefined {
  if (certificate.publicKey.asymmetricKeyType !== key.asymmetricKeyType)
    return 'tls: private key type does not match public key type';
  return certificate.checkPrivateKey(key) ? undefined : 'tls: private key does not match public key';
}

/** The common name and the alternative names must be names that a listener can serve. IP addresses always are. */
function hostsProblem(certificate: X509Certificate): string | undefined {
  const bad = [commonNameOf(certificate), ...namesOf(certificate, 'DNS')].find((host) => !isDomainName(host));
  return bad === undefined ? undefined : `host ${quoteGo(bad)} must be a valid DNS hostname`;
}

/** The names and IP addresses for which a valid certificate is meant. */
export function certificateHosts({ Certificate }: InlineCertificate): readonly string[] {
  const certificate = new X509Certificate(Certificate);
  return [commonNameOf(certificate), ...namesOf(certificate, 'DNS'), ...namesOf(certificate, 'IP Address')].filter(
    (host) => host !== '',
  );
}

const commonNameOf = (certificate: X509Certificate): string =>
  [certificate.toLegacyObject().subject?.CN ?? ''].flat().at(-1)!;

const namesOf = ({ subjectAltName = '' }: X509Certificate, type: string): readonly string[] =>
  [...subjectAltName.matchAll(new RegExp(`(?:^|, )${type}:("(?:[^"\\\\]|\\\\.)*"|[^,]*)`, 'g'))].map(([, name]) =>
    unquoted(name!),
  );

/** Node quotes names with special characters. */
const unquoted = (name: string): string => (name.startsWith('"') ? (JSON.parse(name) as string) : name);
