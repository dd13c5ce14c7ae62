import { posix } from 'node:path';
import { serverError } from '@tribune/platform/http-error';
import { problemOf } from '../../../core/kv/key-rules';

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
