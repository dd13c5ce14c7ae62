import { createPrivateKey, createPublicKey, sign, X509Certificate, type KeyObject } from 'node:crypto';
import { promisify } from 'node:util';
import { bytesOf, childrenOf, isOid, octetsOf, parse, tagOf, type Element } from './ber';
import type { CertificateContent, Issuer } from './content';
import { bits, integer, nothing, oid, sequence, set, tagged, text, time, type Der } from './der';
import {
  AUTHORITY_KEY_ID,
  authorityKeyExtension,
  extensionsOf,
  keyId,
  namesExtension,
  REQUESTED_EXTENSIONS,
  SUBJECT_KEY_ID,
  type RequestedNames,
} from './extensions';

const COMMON_NAME = '2.5.4.3';
const VERSION_3 = '2';

/** A certificate that is signed with its own key. PEM. */
export function selfSign(content: CertificateContent, privateKey: string): Promise<string> {
  const key = createPrivateKey(privateKey);
  const publicKey = infoOf(createPublicKey(key));
  const subject = subjectOf(content);
  return signed(
    { ...content, issuer: subject, subject, publicKey, extensions: extensionsOf(content, publicKey, keyId(publicKey)) },
    key,
  );
}

/** A certificate for `publicKey` (PEM; a private key stands for its public one), signed by `issuer`. PEM. */
export function issue(content: CertificateContent, publicKey: string | KeyObject, issuer: Issuer): Promise<string> {
  const authority = authorityOf(issuer);
  const key = infoOf(typeof publicKey === 'string' ? createPublicKey(publicKey) : publicKey);
  const extensions = extensionsOf(content, key, authority.subjectKeyId);
  const parts = { ...content, issuer: authority.subject, subject: subjectOf(content), publicKey: key, extensions };
  return signed(parts, authority.key);
}

type Authority = Issuer & ReturnType<typeof partsOf> & { readonly key: KeyObject };
let lastAuthority: Authority | undefined;

/** One issuer signs thousands of certificates in a row, and parsing it takes longer than a signature. */
function authorityOf({ certificate, privateKey }: Issuer): Authority {
  if (lastAuthority?.certificate !== certificate || lastAuthority.privateKey !== privateKey)
    lastAuthority = { certificate, privateKey, ...partsOf(certificate), key: createPrivateKey(privateKey) };
  return lastAuthority;
}

/**
 * The certificate of another authority, signed by `issuer`: who trusts only `issuer` then trusts the other one, too. PEM.
 */
export function crossSign(
  certificate: string,
  validity: Pick<CertificateContent, 'serialNumber' | 'notBefore' | 'notAfter'>,
  issuer: Issuer,
): Promise<string> {
  const { subject, extensions } = partsOf(certificate);
  const authority = partsOf(issuer.certificate);
  const publicKey = infoOf(new X509Certificate(certificate).publicKey);
  const kept = extensions.filter((one) => !isOid(childrenOf(one)[0], AUTHORITY_KEY_ID));
  const all = [...kept.map(bytesOf), authorityKeyExtension(authority.subjectKeyId)];
  const parts = { ...validity, issuer: authority.subject, subject, publicKey, extensions: all };
  return signed(parts, createPrivateKey(issuer.privateKey));
}

export const subjectNameOf = (certificate: string): Der => partsOf(certificate).subject;

/** Hexadecimal pairs with colons; empty when the certificate has none. */
export const subjectKeyIdOf = (certificate: string): string =>
  [...partsOf(certificate).subjectKeyId].map((byte) => byte.toString(16).padStart(2, '0')).join(':');

/** Returns the members of an extension's value, and none if the certificate lacks it. */
export function extensionOf(certificate: string, id: string): readonly Element[] {
  const extension = partsOf(certificate)
    .extensions.map(childrenOf)
    .find(([first]) => isOid(first, id));
  return extension ? childrenOf(parse(octetsOf(extension.at(-1)))) : [];
}

/** A request for a certificate of an authority elsewhere, which decides what it says (PKCS #10). PEM. */
export async function requestFor(
  privateKey: string,
  { commonName, ...names }: RequestedNames & Pick<CertificateContent, 'commonName'> = {},
): Promise<string> {
  const key = createPrivateKey(privateKey);
  const { hash, identifier } = signatureAlgorithm(key);
  const publicKey = infoOf(createPublicKey(key));
  const wanted = namesExtension(names);
  const attributes = wanted ? [sequence(oid(REQUESTED_EXTENSIONS), set(sequence(wanted)))] : [];
  const content = sequence(integer('0'), subjectOf({ commonName }), publicKey, tagged(0, ...attributes));
  const signature = await promisify(sign)(hash, content, key);
  return pem(sequence(content, identifier, bits(signature)), 'CERTIFICATE REQUEST');
}

interface Parts extends Pick<CertificateContent, 'serialNumber' | 'notBefore' | 'notAfter'> {
  readonly issuer: Der;
  readonly subject: Der;
  readonly publicKey: Der;
  readonly extensions: readonly Der[];
}

async function signed(parts: Parts, key: KeyObject): Promise<string> {
  const { hash, identifier } = signatureAlgorithm(key);
  const content = sequence(
    tagged(0, integer(VERSION_3)),
    integer(parts.serialNumber),
    identifier,
    parts.issuer,
    sequence(time(parts.notBefore), time(parts.notAfter)),
    parts.subject,
    parts.publicKey,
    tagged(3, sequence(...parts.extensions)),
  );
  // In a thread of Node.
  const signature = await promisify(sign)(hash, content, key);
  return pem(sequence(content, identifier, bits(signature)));
}

/** Returns the SubjectPublicKeyInfo. */
const infoOf = (publicKey: KeyObject): Der => publicKey.export({ type: 'spki', format: 'der' });

const subjectOf = ({ commonName }: Pick<CertificateContent, 'commonName'>): Der =>
  commonName === undefined ? sequence() : sequence(set(sequence(oid(COMMON_NAME), text(commonName))));

/** What other certificates repeat. */
function partsOf(certificate: string) {
  const [content] = childrenOf(parse(new X509Certificate(certificate).raw));
  const elements = childrenOf(content);
  const extensions = childrenOf(childrenOf(elements.find((one) => tagOf(one) === 3))[0]);
  const id = extensions.find((one) => isOid(childrenOf(one)[0], SUBJECT_KEY_ID));
  return {
    subject: bytesOf(elements[5]!),
    extensions,
    subjectKeyId: id ? octetsOf(parse(octetsOf(childrenOf(id).at(-1)))) : new Uint8Array(),
  };
}

/** The hash that Go chooses for a key, by the strength of the curve. */
function signatureAlgorithm({ asymmetricKeyType, asymmetricKeyDetails }: KeyObject) {
  if (asymmetricKeyType === 'rsa')
    return { hash: 'sha256', identifier: sequence(oid('1.2.840.113549.1.1.11'), nothing()) };
  switch (asymmetricKeyDetails?.namedCurve) {
    case 'secp384r1':
      return { hash: 'sha384', identifier: sequence(oid('1.2.840.10045.4.3.3')) };
    case 'secp521r1':
      return { hash: 'sha512', identifier: sequence(oid('1.2.840.10045.4.3.4')) };
    case 'secp224r1':
    case 'prime256v1':
      return { hash: 'sha256', identifier: sequence(oid('1.2.840.10045.4.3.2')) };
    default:
      throw new Error(`cannot sign certificates with a key of type ${asymmetricKeyType}`);
  }
}

function pem(der: Uint8Array, label = 'CERTIFICATE'): string {
  const lines =
    Buffer.from(der)
      .toString('base64')
      .match(/.{1,64}/g) ?? [];
  return [`-----BEGIN ${label}-----`, ...lines, `-----END ${label}-----`, ''].join('\n');
}
