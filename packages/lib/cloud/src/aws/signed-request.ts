import type { IncomingMessage } from 'node:http';
import { systemClock } from '@tribune/platform/clock';
import { withRetries } from '../remote/retries';
import { askAws } from './request';
import { hashOf, signedHeaders, type AwsCredentials, type SignatureScope } from './signature';

export const FORM = { 'content-type': 'application/x-www-form-urlencoded; charset=utf-8' } as const;

export interface AwsCall {
  readonly url: URL;
  /** The names are in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

/** Signs and posts a call that may be repeated, and retries it after transient errors. */
export function askSigned(
  { url, headers, body }: AwsCall,
  credentials: AwsCredentials,
  scope: SignatureScope,
): Promise<IncomingMessage> {
  const unsigned = { method: 'POST', host: url.host, path: url.pathname, query: {}, headers, bodyHash: hashOf(body) };
  return withRetries(async () =>
    askAws({
      method: 'POST',
      url,
      headers: await signedHeaders(unsigned, credentials, scope, new Date(systemClock.wallMs())),
      body,
    }),
  );
}
