import { systemClock } from '../clock/clock';

/** For files to take what was written to them. Milliseconds. */
const GRACE_MS = 500;

/**
 * Ends this process with `code`. Node does so by itself when nothing is open any more, but a connection to a machine that is gone
 * stays open for minutes.
 */
export function endProcess(code: number): void {
  process.exitCode = code;
  // After what a slow reader has not taken yet.
  systemClock.setTimer(GRACE_MS, () => process.stdout.write('', () => process.exit()));
}

/** Whoever reads the output can end, and its disk can be full: the process goes on, and what nobody can take is lost. */
export function outliveReaders(): void {
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
}
