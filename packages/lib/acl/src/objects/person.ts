import type { ReadTables } from '@tribune/state-store';
import { displayName } from '@tribune/tenancy';
import { methodOfToken } from './auth-methods';
import { tokenWithAccessor } from './lookup';
import { tokenOf } from './objects';

/** Logins get a random number behind the name of their tokens. */
const NUMBER = /-\d+$/;

/**
 * Who uses a token, to tell two people apart. Everybody gets a new token with each login: there the name counts, which the auth method can
 * make of a claim (`TokenNameFormat`).
 */
export function personOf(tables: ReadTables, accessor: string): string {
  const row = tokenWithAccessor(tables, accessor);
  const token = row && tokenOf(row);
  return token?.AuthMethod
    ? `${displayName(methodOfToken(token))}/${(token.Name ?? '').replace(NUMBER, '')}`
    : accessor;
}
