import { randomBytes } from 'node:crypto';
import { existsSync, writeFileSync } from 'node:fs';
import { fileErrorText } from '@tribune/platform/file-error';
import { renameFileSync } from '@tribune/platform/system';
import { CommandError } from '../../errors/command-error';
import type { Terminal } from '../../terminal/terminal';

const DAY_MS = 86_400_000;
/** For everybody; for the owner. */
const MODES = { certificate: 0o644, key: 0o600 } as const;

/** The file appears when it is complete. */
export function savePem(path: string, pem: string, kind: keyof typeof MODES, terminal: Terminal): void {
  const unfinished = `${path}.tmp${process.pid}`;
  try {
    writeFileSync(unfinished, pem, { mode: MODES[kind], flush: true });
    renameFileSync(unfinished, path);
  } catch (error) {
    throw new CommandError(fileErrorText('open', path, error));
  }
  terminal.print(`==> Saved ${path}`);
}

export function refuseExisting(path: string): void {
  if (existsSync(path)) throw new CommandError(`${path} already exists.`);
}

/** A random serial number and the days for which a new certificate is valid. */
export const validFor = (days: number) => ({
  // The first bit is zero: the number is positive.
  serialNumber:
    (randomBytes(16).readBigUInt64BE() >> 1n).toString(16).padStart(16, '0') + randomBytes(8).toString('hex'),
  notBefore: new Date(),
  notAfter: new Date(Date.now() + days * DAY_MS),
});
