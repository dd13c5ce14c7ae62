import { createPublicKey } from 'node:crypto';
import { addressText } from '@tribune/platform/address-bytes';
import { bytesOf, childrenOf, contentOf, isOid, octetsOf, parse, tagOf, type Element } from './ber';
import { REQUESTED_EXTENSIONS, SUBJECT_ALT_NAME } from './extensions';

/** What somebody asks to have in a certificate. */
export interface RequestedCertificate {
  /** PEM. */
  readonly publicKey: string;
  readonly uris: readonly string[];
  readonly dnsNames: readonly string[];
  readonly ipAddresses: readonly string[];
  readonly emailAddresses: readonly string[];
}

const PEM = /-----BEGIN ([A-Z0-9 ]+)-----\s+([A-Za-z0-9+/=\s]+?)\s*-----END \1-----/;
/** GeneralName of RFC 5280, 4.2.1.6. */
const EMAIL = 1;
const DNS = 2;
const URI = 6;
const IP = 7;

/** Reads a request for a certificate (PKCS #10, PEM). Throws with the reason if it is none. */
export function readRequest(pem: string): RequestedCertificate {
  const [, label, base64 = ''] = PEM.exec(pem) ?? [];
  if (label === undefined) throw new Error('no PEM-encoded data found');
  if (label !== 'CERTIFICATE REQUEST') throw new Error('first PEM-block should be CERTIFICATE REQUEST type');
  const [content] = childrenOf(parse(Buffer.from(base64, 'base64')));
  const [, , publicKey, attributes] = childrenOf(content);
  const names = requestedNames(attributes);
  const texts = (tag: number): string[] =>
    names.filter((name) => tagOf(name) === tag).map((name) => Buffer.from(contentOf(name)).toString());
  return {
    publicKey: publicKeyIn(publicKey),
    uris: texts(URI),
    dnsNames: texts(DNS),
    emailAddresses: texts(EMAIL),
    ipAddresses: names.filter((name) => tagOf(name) === IP).map((name) => addressText(contentOf(name)) ?? ''),
  };
}

function publicKeyIn(element: Element | undefined): string {
  try {
    const key = createPublicKey({ key: Buffer.from(bytesOf(element!)), format: 'der', type: 'spki' });
    return key.export({ type: 'spki', format: 'pem' }).toString();
  } catch {
    throw new Error('the certificate request has no public key that can be read');
  }
}

function requestedNames(attributes: Element | undefined): readonly Element[] {
  const attribute = childrenOf(attributes).find((one) => isOid(childrenOf(one)[0], REQUESTED_EXTENSIONS));
  const [extensions] = childrenOf(childrenOf(attribute)[1]);
  const names = childrenOf(extensions).find((one) => isOid(childrenOf(one)[0], SUBJECT_ALT_NAME));
  return names ? childrenOf(parse(octetsOf(childrenOf(names).at(-1)))) : [];
}
