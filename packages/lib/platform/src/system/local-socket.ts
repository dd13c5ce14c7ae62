import type * as CryptoModule from 'node:crypto';
import { join } from 'node:path';
import { IS_WINDOWS } from './system';

let secret: Buffer | undefined;

/**
 * Returns the path of a socket in a private directory. Windows has named pipes instead, to which only their creator and
 * administrators may write. Nobody can guess that name and take it first, so other processes have to be told.
 */
export function localSocket(directory: string, name: string): string {
  const path = join(directory, name);
  if (!IS_WINDOWS) return path;
  const { createHmac, randomBytes } = require('node:crypto') as typeof CryptoModule;
  secret ??= randomBytes(16);
  return `\\\\.\\pipe\\tribune-${createHmac('sha256', secret).update(path).digest('hex')}`;
}
