import { timingSafeEqual } from 'node:crypto';

/** Takes the same time wherever the texts differ. Nothing equals an empty secret. */
export function isSameSecret(given: string, secret: string): boolean {
  if (secret === '' || given.length !== secret.length) return false;
  const [a, b] = [Buffer.from(given), Buffer.from(secret)];
  return a.length === b.length && timingSafeEqual(a, b);
}
