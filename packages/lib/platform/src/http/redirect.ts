import type { IncomingMessage } from 'node:http';

/** As in Go's clients: the answer to the tenth request is the last. */
export const REQUESTS_MAX = 10;

export interface Redirect {
  readonly url: URL;
  readonly method: string;
  /** Whether the body is sent again. */
  readonly keepsBody: boolean;
}

/** The next request after a redirect; undefined when the answer is final. 301 to 303 become a GET, 307 and 308 repeat the request. */
export function redirectOf(
  { url, method }: { readonly url: URL | string; readonly method: string },
  { statusCode = 0, headers: { location } }: Pick<IncomingMessage, 'statusCode' | 'headers'>,
): Redirect | undefined {
  if (![301, 302, 303, 307, 308].includes(statusCode) || !location) return undefined;
  const next = new URL(location, url);
  if (statusCode >= 307) return { url: next, method, keepsBody: true };
  return { url: next, method: method === 'HEAD' ? 'HEAD' : 'GET', keepsBody: false };
}
