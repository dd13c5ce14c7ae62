import { serverSecret } from '@tribune/acl';
import { HttpError } from '@tribune/platform/http-error';
import type { ReadTables } from '@tribune/state-store';

/** With it, the servers act for those who have no token yet. 503 until the first leader has created it. */
export function requiredServerSecret(tables: ReadTables): string {
  const secret = serverSecret(tables);
  if (secret !== undefined) return secret;
  throw noServerSecret();
}

export const noServerSecret = (): HttpError =>
  new HttpError(503, 'The leader is still preparing access control', { retryAfterS: 1 });
