import { createHash } from 'node:crypto';
import { sdk } from './sdk';

export interface AwsCredentials {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  /** Of temporary credentials; else ''. */
  readonly sessionToken: string;
}

export interface UnsignedRequest {
  readonly method: string;
  readonly host: string;
  /** Encoded. */
  readonly path: string;
  readonly query: Readonly<Record<string, string>>;
  /** Names in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  /** SHA-256 of the body. */
  readonly bodyHash: string;
}

/** As the hash of a body. */
export const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex');
export const EMPTY_HASH = hashOf('');

/** As RFC 3986 wants it. */
export const encodedText = (text: string): string =>
  encodeURIComponent(text).replace(/[!'()*]/g, (one) => `%${one.charCodeAt(0).toString(16).toUpperCase()}`);

export const encodedQuery = (query: UnsignedRequest['query']): string =>
  Object.entries(query)
    .map(([name, value]) => `${encodedText(name)}=${encodedText(value)}`)
    .sort()
    .join('&');

/** Where a signature holds. */
export interface SignatureScope {
  readonly region: string;
  /** Such as `s3`. */
  readonly service: string;
}

/** The headers of a request, with its signature (AWS Signature Version 4). */
export async function signedHeaders(
  { method, host, path, query, headers, bodyHash }: UnsignedRequest,
  credentials: AwsCredentials,
  scope: SignatureScope,
  signingDate: Date,
): Promise<Readonly<Record<string, string>>> {
  const sha256 = sdk.serde().Hash.bind(null, 'sha256');
  const signer = new (sdk.signature().SignatureV4)({ ...scope, credentials, sha256, uriEscapePath: false });
  const all = { ...headers, host, 'x-amz-content-sha256': bodyHash };
  const request = { method, protocol: 'https:', hostname: host, path, query, headers: all };
  return (await signer.sign(request, { signingDate })).headers;
}
