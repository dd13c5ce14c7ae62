import { isIP } from 'node:net';
import { encodedText, regionalEndpoint } from '@tribune/cloud/aws';

export interface BucketAddress {
  readonly bucket: string;
  readonly region: string;
  /** '' for AWS. */
  readonly endpoint: string;
  readonly isPathStyle: boolean;
}

/** A wildcard certificate covers one label, so with TLS a bucket name with dots goes into the path. */
const fitsHost = (bucket: string, { protocol }: URL): boolean =>
  (protocol === 'https:' ? /^[a-z\d-]+$/ : /^[a-z\d.-]+$/).test(bucket);

/** Returns the URL of an object, or of the bucket if `key` is empty. No key can change the host. */
export function objectUrl({ bucket, region, endpoint, isPathStyle }: BucketAddress, key: string): URL {
  const url = new URL(endpoint === '' ? regionalEndpoint('s3', region) : withScheme(endpoint));
  const isAddress = isIP(url.hostname.replace(/^\[|\]$/g, '')) !== 0;
  const isInPath = isPathStyle || isAddress || !fitsHost(bucket, url);
  if (!isInPath) url.hostname = `${bucket}.${url.hostname}`;
  const segments = [...(isInPath ? [bucket] : []), ...key.split('/')].map(encodedText);
  url.pathname = [url.pathname.replace(/\/+$/, ''), ...segments].join('/');
  return url;
}

const withScheme = (endpoint: string): string => (/^https?:\/\//.test(endpoint) ? endpoint : `https://${endpoint}`);
