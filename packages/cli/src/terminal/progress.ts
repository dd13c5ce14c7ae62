import { every, foregroundClock } from '@tribune/platform/clock';
import { readableBytes } from '../output/readable-bytes';
import type { Terminal } from './terminal';

export interface Work {
  /** Such as `Importing`. */
  readonly title: string;
  readonly unit: 'keys' | 'questions' | 'bytes';
  readonly total?: number;
}

/** Adds to the amount that is done. */
export type Advance = (amount: number) => void;

const REDRAW_MS = 200;

/** Runs `work`, and meanwhile shows its progress if standard error is a terminal. */
export async function withProgress<T>(
  { showStatus }: Pick<Terminal, 'showStatus'>,
  what: Work,
  work: (advance: Advance) => Promise<T>,
): Promise<T> {
  if (!showStatus) return work(() => undefined);
  const startMs = performance.now();
  let done = 0;
  const draw = (): void => showStatus(progressText(what, done, performance.now() - startMs));
  const timer = every(foregroundClock, REDRAW_MS, draw);
  draw();
  try {
    return await work((amount) => void (done += amount));
  } finally {
    timer.cancel();
    showStatus('');
  }
}

/** For example `Importing: 2,500 of 10,000 keys (25%), 9s left`. */
export function progressText({ title, unit, total }: Work, done: number, elapsedMs: number): string {
  const amount = (value: number): string => (unit === 'bytes' ? readableBytes(value) : value.toLocaleString('en'));
  const noun = unit === 'bytes' ? '' : ` ${unit}`;
  if (!total) return `${title}: ${amount(done)}${noun} after ${Math.floor(elapsedMs / 1000)}s`;
  const share = `${title}: ${amount(done)} of ${amount(total)}${noun} (${Math.floor((100 * done) / total)}%)`;
  if (done === 0) return share;
  if (done >= total) return `${share}, waiting for the servers after ${Math.floor(elapsedMs / 1000)}s`;
  return `${share}, ${Math.ceil((elapsedMs * (total - done)) / done / 1000)}s left`;
}
