import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileErrorText, type Logger } from '@tribune/platform';

const FILE = 'restarting';
/** A longer absence is no restart: the cluster has marked the node as failed by then. */
const RESTART_MS_MAX = 90_000;

/** Tells the next agent in this data directory that this one has stopped for a restart. */
export function markRestart(dataPath: string, wallMs: number, logger: Logger): void {
  if (dataPath === '') return;
  const path = join(dataPath, FILE);
  try {
    writeFileSync(path, String(wallMs), { mode: 0o600 });
  } catch (error) {
    logger.warn('cannot record the restart', { reason: fileErrorText('write', path, error) });
  }
}

/** Removes the mark, and returns how long the restart has taken so far. Returns undefined after any other stop. */
export function takeRestartMark(dataPath: string, wallMs: number): number | undefined {
  if (dataPath === '') return undefined;
  const path = join(dataPath, FILE);
  try {
    const restartMs = wallMs - Number(readFileSync(path, 'utf8'));
    rmSync(path);
    return restartMs >= 0 && restartMs <= RESTART_MS_MAX ? restartMs : undefined;
  } catch {
    return undefined;
  }
}
