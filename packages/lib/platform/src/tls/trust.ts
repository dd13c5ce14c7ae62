import { X509Certificate } from 'node:crypto';
import type * as TlsModule from 'node:tls';
import type { ConnectionOptions, SecureContext } from 'node:tls';
import { BoundedMap } from '../limits/bounded-map';
import { declareSize } from '../limits/size';
import { pemBlocks, systemAuthorities } from './system-authorities';

/** To parse the system's store takes tens of milliseconds, so contexts are shared. */
const CONTEXTS_MAX = 16;
const ANCHORS_MAX = declareSize({ name: 'platform.cachedAnchors', default: 1024, min: 1 });
const contexts = new BoundedMap<string, SecureContext>({ sizeMax: CONTEXTS_MAX });
const anchors = new BoundedMap<string, string>({ sizeMax: ANCHORS_MAX });

type ClientTls = Pick<ConnectionOptions, 'ca' | 'cert' | 'key' | 'minVersion' | 'rejectUnauthorized'>;

/**
 * Decides whom a TLS client trusts, by Go's rules: every certificate in `ca`, be it a root or not, and without `ca` the
 * authorities of the system. A connection with these options uses no other setting of a context than those of `ClientTls`.
 */
export function withTrust<T extends ClientTls>(options: T): T & { readonly secureContext: SecureContext } {
  const { ca, cert, key, minVersion, rejectUnauthorized } = options;
  const given = [ca ?? []].flat().map(String);
  const usesSystem = given.length === 0 && rejectUnauthorized !== false;
  const name = [usesSystem, given, cert, key, minVersion].map(String).join('\0');
  const secureContext = kept(contexts, name, () =>
    (require('node:tls') as typeof TlsModule).createSecureContext({
      ca: usesSystem ? [...systemAuthorities()] : given,
      cert,
      key,
      minVersion,
      allowPartialTrustChain: true,
    }),
  );
  return { ...options, secureContext };
}

/**
 * The same rule for listeners, which do not pass `allowPartialTrustChain` on. OpenSSL also ends a chain at an
 * intermediate authority if that is marked as trusted, so this marks them.
 */
export const trustAnchors = (authorities: readonly string[]): string[] =>
  authorities.map((text) =>
    kept(anchors, text, () => pemBlocks(text).reduce((all, pem) => all.replace(pem, anchorOf(pem)), text)),
  );

/** The object identifiers of `serverAuth` and `clientAuth`, with their DER. */
const PURPOSES = { '1.3.6.1.5.5.7.3.1': '06082b06010505070301', '1.3.6.1.5.5.7.3.2': '06082b06010505070302' };
const ANY_PURPOSE = '2.5.29.37.0';

/** The mark is OpenSSL's `X509_CERT_AUX` after the certificate. It grants only the purposes that the certificate has. */
function anchorOf(pem: string): string {
  const certificate = parsed(pem);
  if (!certificate?.ca || certificate.checkIssued(certificate)) return pem;
  const allowed = certificate.keyUsage ?? [ANY_PURPOSE];
  const purposes = Object.entries(PURPOSES).filter(([id]) => allowed.includes(id) || allowed.includes(ANY_PURPOSE));
  if (purposes.length === 0) return pem;
  const mark = sequence(sequence(Buffer.from(purposes.map(([, der]) => der).join(''), 'hex')));
  const lines = Buffer.concat([certificate.raw, mark])
    .toString('base64')
    .match(/.{1,64}/g)!;
  return ['-----BEGIN TRUSTED CERTIFICATE-----', ...lines, '-----END TRUSTED CERTIFICATE-----'].join('\n');
}

function parsed(pem: string): X509Certificate | undefined {
  try {
    return new X509Certificate(pem);
  } catch {
    return undefined;
  }
}

const sequence = (short: Buffer): Buffer => Buffer.concat([Buffer.from([0x30, short.length]), short]);

/** The value that was used least recently makes room. */
function kept<T>(values: BoundedMap<string, T>, name: string, make: () => T): T {
  const value = values.get(name) ?? make();
  values.set(name, value);
  return value;
}
