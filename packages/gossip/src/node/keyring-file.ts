import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { CodedError, replacePrivateFile, type Logger } from '@tribune/platform';
import type { KeyStore } from '../serf/key-operations';
import { Keyring, keyProblem } from '../transport/keyring/keyring';

class KeyringFileError extends CodedError<{ code: 'GOSSIP_KEYRING_INVALID'; path: string }> {}

const IGNORED_KEY =
  'encrypt is ignored, because the keyring file has other keys: after a rotation, update the setting; to use its key, delete the file';

/**
 * The keyring of a pool: from its file (a JSON list of base64 keys, the primary first, as in serf and Consul), or from
 * the configured key. Undefined: the pool is not encrypted.
 */
export function loadKeyring(
  path: string | undefined,
  encryptKey: string | undefined,
  logger: Logger,
): Keyring | undefined {
  if (path !== undefined && existsSync(path)) {
    const keys = readKeys(path);
    if (encryptKey !== undefined && !keys.some((key) => key.equals(Buffer.from(encryptKey, 'base64'))))
      logger.warn(IGNORED_KEY, { file: path });
    return new Keyring(keys);
  }
  if (encryptKey === undefined) return undefined;
  const keyring = new Keyring([Buffer.from(encryptKey, 'base64')]);
  if (path !== undefined) writeKeys(path, keyring);
  return keyring;
}

function readKeys(path: string): Buffer[] {
  const invalid = (reason: string, cause?: unknown): Error =>
    new KeyringFileError({ code: 'GOSSIP_KEYRING_INVALID', path }, `${path}: ${reason}`, { cause });
  let list: unknown;
  try {
    list = JSON.parse(readFileSync(path, 'utf8'));
  } catch (error) {
    throw invalid('not JSON', error);
  }
  if (!Array.isArray(list) || list.length === 0) throw invalid('not a list of keys');
  const keys = list.map((key) => Buffer.from(String(key), 'base64'));
  const problem = keys.map(keyProblem).find((found) => found !== undefined);
  if (problem !== undefined) throw invalid(problem);
  return keys;
}

// Synchronous and small: the file must be written before the operation is answered.
function writeKeys(path: string, keyring: Keyring): void {
  mkdirSync(dirname(path), { recursive: true });
  const text = JSON.stringify(
    keyring.keys.map((key) => key.toString('base64')),
    undefined,
    2,
  );
  replacePrivateFile(path, text);
}

/** The keyring for cluster-wide operations. */
export function keyStore(keyring: Keyring, path: string | undefined): KeyStore {
  return {
    list: () => ({
      keys: keyring.keys.map((key) => key.toString('base64')),
      primaryKey: keyring.primary.toString('base64'),
    }),
    apply: (operation, key) => {
      const apply = { install: keyring.add, use: keyring.use, remove: keyring.remove }[operation];
      const problem = apply.call(keyring, key);
      if (problem === undefined && path !== undefined) writeKeys(path, keyring);
      return problem;
    },
  };
}
