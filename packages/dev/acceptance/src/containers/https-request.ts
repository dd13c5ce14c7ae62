import { request } from 'node:https';
import { text } from 'node:stream/consumers';
import { WAIT_MAX_MS } from '@tribune/testkit';

export interface HttpsTarget {
  readonly port: number;
  readonly ca: string;
  readonly token?: string;
}

/** Returns the body of the response from a published port, whose server must have a certificate of the CA. */
export function httpsRequest(
  { port, ca, token = '' }: HttpsTarget,
  method: string,
  path: string,
  body = '',
): Promise<string> {
  const headers = { 'X-Consul-Token': token };
  const options = { host: '127.0.0.1', port, method, path, headers, ca, servername: 'localhost', agent: false };
  return new Promise((resolve, reject) => {
    request(
      { ...options, signal: AbortSignal.timeout(WAIT_MAX_MS) },
      (response) => void text(response).then(resolve, reject),
    )
      .on('error', reject)
      .end(body);
  });
}
