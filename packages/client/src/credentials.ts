import { readFileSync, statSync } from 'node:fs';
import { createSecureContext } from 'node:tls';
import { TribuneError } from './errors';
import type { TribuneOptions } from './settings';

/** Returns the present value of a setting. The result is the same object until its files change. */
export type Current<T> = () => T;
export type Tls = NonNullable<TribuneOptions['tls']>;

/** Returns an environment variable by its name without prefix. */
type From = (name: string) => string | undefined;
type Warn = TribuneOptions['onWarning'];

/** Calls within this time do not look at the files again. */
const CHECK_MS = 50;

export function tokenFrom(
  { token, onWarning }: Pick<TribuneOptions, 'token' | 'onWarning'>,
  from: From,
): Current<string> {
  const path = token === undefined ? from('HTTP_TOKEN_FILE') : undefined;
  const given = token ?? from('HTTP_TOKEN') ?? '';
  return path ? fromFiles([path], () => readFileSync(path, 'utf8').trim(), checkToken, onWarning) : () => given;
}

/** A file that is empty now can get a token later. */
export const expectsToken = ({ token }: Pick<TribuneOptions, 'token'>, from: From): boolean =>
  Boolean(token ?? (from('HTTP_TOKEN_FILE') || from('HTTP_TOKEN')));

/** Returns undefined if the environment has no TLS settings. */
export function tlsFrom(from: From, onWarning: Warn): Current<Tls> | undefined {
  const named = { ca: from('CACERT'), cert: from('CLIENT_CERT'), key: from('CLIENT_KEY') };
  const files = Object.entries(named).filter((file): file is [string, string] => file[1] !== undefined);
  const isUnverified = from('HTTP_SSL_VERIFY') === 'false';
  const servername = from('TLS_SERVER_NAME');
  if (!isUnverified && !servername && files.length === 0) return undefined;
  const read = (): Tls => ({
    ...Object.fromEntries(files.map(([name, path]) => [name, readFileSync(path)])),
    ...(servername && { servername }),
    rejectUnauthorized: !isUnverified,
  });
  const paths = files.map(([, path]) => path);
  return fromFiles(paths, read, checkTls, onWarning);
}

/** Reads files again when they have changed. While they are half written or missing, the last value stays in use. */
function fromFiles<T>(paths: readonly string[], read: () => T, check: (value: T) => void, onWarning: Warn): Current<T> {
  let [versions, checkedMs] = [versionsOf(paths), performance.now()];
  let value = read();
  return () => {
    if (performance.now() - checkedMs < CHECK_MS) return value;
    const before = versions;
    [versions, checkedMs] = [versionsOf(paths), performance.now()];
    if (versions === before) return value;
    try {
      const next = read();
      check(next);
      value = next;
    } catch (cause) {
      const message = `The change of ${paths.join(', ')} is ignored: ${(cause as Error).message}`;
      onWarning?.(new TribuneError('INVALID', message, undefined, { cause }));
    }
    return value;
  };
}

const versionsOf = (paths: readonly string[]): string => paths.map(versionOf).join();

function versionOf(path: string): string {
  try {
    const { ino, size, ctimeMs } = statSync(path);
    return `${ino} ${size} ${ctimeMs}`;
  } catch {
    return 'missing';
  }
}

function checkToken(token: string): void {
  if (!/^[ -~]+$/.test(token)) throw new Error('the file does not have a token on one line');
}

function checkTls({ ca, cert, key }: Tls): void {
  if (ca && !String(ca).includes('-----END')) throw new Error('the file of the CA has no certificate');
  createSecureContext({ ca, cert, key });
}
