import { percentDecode } from '@tribune/platform/http';

/**
 * What is wrong with a key that a transaction stores. Reads and deletions still reach the keys that were stored without this check.
 */
export function storedKeyProblem(key: string): string | undefined {
  return key.startsWith('/') ? "invalid key name, must not begin with '/'" : problemOf(key);
}

export function problemOf(key: string): string | undefined {
  if (key.startsWith(' ') || key.endsWith(' ')) return SPACES;
  if (key.includes('..') && key.split('/').includes('..')) return TRAVERSAL;
  if (!key.includes('%')) return undefined;
  // Double encoding must not bypass validation.
  const decoded = percentDecode(key)?.text ?? key;
  if (decoded === key) return undefined;
  if (decoded.includes('..')) return TRAVERSAL;
  return decoded.includes(' ') ? `${SPACES}, nor is a space in a name with an escape such as %20` : undefined;
}

const SPACES = 'invalid key name, leading/trailing spaces are not allowed';

const TRAVERSAL = 'invalid key name, path traversal is not allowed';
