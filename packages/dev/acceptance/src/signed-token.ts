import { sign, type KeyObject } from 'node:crypto';

const encoded = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64url');

/** A JSON Web Token, valid for an hour, signed with a P-256 key. */
export function signedToken(claims: object, key: KeyObject): string {
  const now = Math.floor(Date.now() / 1_000);
  const content = `${encoded({ alg: 'ES256' })}.${encoded({ iat: now, exp: now + 3_600, ...claims })}`;
  return `${content}.${sign('sha256', Buffer.from(content), { key, dsaEncoding: 'ieee-p1363' }).toString('base64url')}`;
}
