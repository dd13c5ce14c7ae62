import { systemClock } from '@tribune/platform';
import { askJson } from '../api';
import type { Temporary } from '../remote';

/** The response of an OAuth 2.0 token endpoint. Azure's metadata services send the numbers as strings. */
export interface TokenResponse {
  readonly access_token?: string;
  readonly expires_in?: number | string;
  readonly expires_on?: number | string;
}

export function accessTokenIn({ access_token, expires_in, expires_on }: TokenResponse): Temporary<string> {
  if (!access_token) throw new Error('the response has no access token');
  const expiresMs =
    expires_in === undefined ? Number(expires_on) * 1_000 : systemClock.wallMs() + Number(expires_in) * 1_000;
  return { value: access_token, expiresMs };
}

export async function requestToken(url: URL, form: Readonly<Record<string, string>>): Promise<Temporary<string>> {
  const headers = { 'content-type': 'application/x-www-form-urlencoded' };
  return accessTokenIn(await askJson({ method: 'POST', url, headers, body: new URLSearchParams(form).toString() }));
}
