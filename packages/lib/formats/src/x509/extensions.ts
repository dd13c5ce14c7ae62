import { createHash } from 'node:crypto';
import { isIP } from 'node:net';
import { addressBytes } from '@tribune/platform/address-bytes';
import type { CertificateContent } from './content';
import { bits, implicit, integer, octets, oid, sequence, tagged, yes, type Der } from './der';

export const SUBJECT_KEY_ID = '2.5.29.14';
export const AUTHORITY_KEY_ID = '2.5.29.35';
const KEY_USAGE = '2.5.29.15';
export const SUBJECT_ALT_NAME = '2.5.29.17';
/** PKCS #9: extensions that the certificate should have. */
export const REQUESTED_EXTENSIONS = '1.2.840.113549.1.9.14';
export const BASIC_CONSTRAINTS = '2.5.29.19';
export const NAME_CONSTRAINTS = '2.5.29.30';
const EXTENDED_KEY_USAGE = '2.5.29.37';

/** RFC 5280, 4.2.1.3. The first bit is the highest. */
const KEY_USAGES = {
  digitalSignature: 0x80,
  keyEncipherment: 0x20,
  dataEncipherment: 0x10,
  keyAgreement: 0x08,
  certificateSigning: 0x04,
  revocationSigning: 0x02,
} as const;
export type KeyUsage = keyof typeof KEY_USAGES;

export const PURPOSES = { serverAuth: '1.3.6.1.5.5.7.3.1', clientAuth: '1.3.6.1.5.5.7.3.2' } as const;
export type Purpose = keyof typeof PURPOSES;

const OF_AUTHORITY: readonly KeyUsage[] = ['digitalSignature', 'certificateSigning', 'revocationSigning'];
const OF_TRANSPORT: readonly KeyUsage[] = ['digitalSignature', 'keyEncipherment'];

/** `authorityKey`: identifies the key that signs. */
export function extensionsOf(content: CertificateContent, publicKey: Der, authorityKey: Uint8Array): Der[] {
  const { isAuthority = false, usages = [], permittedDomains = [] } = content;
  const names = namesOf(content);
  return [
    extension(KEY_USAGE, keyUsage(content.keyUsages ?? (isAuthority ? OF_AUTHORITY : OF_TRANSPORT)), true),
    ...(usages.length > 0
      ? [extension(EXTENDED_KEY_USAGE, sequence(...usages.map((usage) => oid(PURPOSES[usage]))))]
      : []),
    extension(BASIC_CONSTRAINTS, basicConstraints(content), true),
    extension(SUBJECT_KEY_ID, octets(keyId(publicKey))),
    authorityKeyExtension(authorityKey),
    // Without a subject, the names are the identity, and must be understood (RFC 5280, 4.2.1.6).
    ...(names.length > 0 ? [extension(SUBJECT_ALT_NAME, sequence(...names), content.commonName === undefined)] : []),
    ...(permittedDomains.length > 0 ? [extension(NAME_CONSTRAINTS, nameConstraints(permittedDomains), true)] : []),
  ];
}

/** What a request asks to have in the certificate. Undefined without names. */
export function namesExtension(content: RequestedNames): Der | undefined {
  const names = namesOf(content);
  return names.length > 0 ? extension(SUBJECT_ALT_NAME, sequence(...names)) : undefined;
}

export const authorityKeyExtension = (id: Uint8Array): Der => extension(AUTHORITY_KEY_ID, sequence(implicit(0, id)));

/** As Consul does: SHA-256 of the public key with its algorithm. */
export const keyId = (publicKey: Der): Uint8Array => createHash('sha256').update(publicKey).digest();

function extension(id: string, value: Der, isCritical = false): Der {
  return sequence(oid(id), ...(isCritical ? [yes()] : []), octets(value));
}

function keyUsage(usages: readonly KeyUsage[]): Der {
  const flags = usages.reduce<number>((all, usage) => all | KEY_USAGES[usage], 0);
  // DER: without the zeros at the end.
  return bits(Uint8Array.of(flags), Math.min(7, 31 - Math.clz32(flags & -flags)));
}

function basicConstraints({ isAuthority = false, pathLength }: CertificateContent): Der {
  if (!isAuthority) return sequence();
  return sequence(yes(), ...(pathLength === undefined ? [] : [integer(pathLength.toString(16))]));
}

export type RequestedNames = Pick<CertificateContent, 'dnsNames' | 'ipAddresses' | 'uris'>;

const namesOf = ({ dnsNames = [], ipAddresses = [], uris = [] }: RequestedNames): readonly Der[] => [
  ...dnsNames.map((name) => implicit(2, Buffer.from(name))),
  ...ipAddresses.filter((address) => isIP(address)).map((address) => implicit(7, addressBytes(address)!)),
  ...uris.map((uri) => implicit(6, Buffer.from(uri))),
];

/** RFC 5280, 4.2.1.10. */
const nameConstraints = (domains: readonly string[]): Der =>
  sequence(tagged(0, ...domains.map((domain) => sequence(implicit(2, Buffer.from(domain))))));
