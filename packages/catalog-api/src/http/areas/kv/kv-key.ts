import { posix } from 'node:path';
import { percentDecode } from '@tribune/platform/http';
import { serverError } from '@tribune/platform/http-error';

/** May contain a `.` or `..` segment or a double slash. */
const NEEDS_NORMALIZING = /\/[/.]|^\./;

/**
 * The key of a request path. As in Consul, it is normalized like a file path, but keeps its trailing slash. Path traversal and
 * leading or trailing spaces are errors unless `disable_kv_key_validation` is set.
 */
export function kvKey(pathTail: string, isValidated: boolean): string {
  const key = NEEDS_NORMALIZING.test(pathTail) ? posix.normalize(pathTail) : pathTail;
  const problem = isValidated ? problemOf(key) : undefined;
  if (problem !== undefined) throw serverError(problem);
  return key;
}

/** Returns the text of `X-Consul-KV-Warning` for a key that only `disable_kv_key_validation` allows. */
export function keyWarning(key: string): string | undefined {
  const problem = problemOf(key);
  return problem && `KV key validation bypassed: ${problem}. Consider enabling key validation for security.`;
}

/**
 * What is wrong with a key that a transaction stores. Reads and deletions still reach the keys that were stored without this check.
 */
export function storedKeyProblem(key: string): string | undefined {
  return key.startsWith('/') ? "invalid key name, must not begin with '/'" : problemOf(key);
}

function problemOf(key: string): string | undefined {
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
