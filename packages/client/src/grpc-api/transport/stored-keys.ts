import { unescape } from 'node:querystring';
import { TribuneError } from '../../errors';

/*
 * The gRPC API stores keys that no URL can name. The transport refuses to write what HTTP refuses by default, so that a
 * program behaves alike over both. It still reads and deletes such keys.
 */

const UNPRINTABLE = /[^\p{L}\p{M}\p{N}\p{P}\p{S} ]/u;

/** For the key of an operation in a transaction that stores a value. */
export function checkStoredKey(key: string): void {
  const decoded = unescape(key);
  if (key.startsWith('/')) refuse(key, 'begins with "/"');
  if (key.startsWith(' ') || key.endsWith(' ')) refuse(key, 'begins or ends with a space');
  if (key.split('/').includes('..')) refuse(key, 'has a part ".."');
  if (decoded !== key && /\.\.| /.test(decoded) && !/%(?![\da-f]{2})/i.test(key))
    refuse(key, 'has a percent escape together with ".." or a space');
}

/** For a key that HTTP would send in the path of its URL. */
export function checkPathKey(key: string): void {
  checkStoredKey(key);
  if (key.includes('//') || key.split('/').includes('.')) refuse(key, 'has an empty part, or a part "."');
  if (UNPRINTABLE.test(key)) refuse(key, 'has an unprintable character');
}

function refuse(key: string, problem: string): never {
  throw new TribuneError('INVALID', `The key ${JSON.stringify(key)} ${problem}`);
}
