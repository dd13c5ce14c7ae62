import type { Account } from '@tribune/client-limits';

/** The thread pool also syncs the Raft log, so one client must not fill its queue. */
const JOBS_PER_CLIENT_MAX = 2;
/** Compressing this many bytes takes about a millisecond. */
const BYTES_PER_MS = 200_000;

interface Turns {
  running: number;
  readonly waiting: (() => void)[];
}

const ofClients = new WeakMap<object, Turns>();

/** Runs a compression in another thread when it is its client's turn, and charges the client for it. */
export async function inClientsTurn<T>(
  account: Account | undefined,
  bytes: number,
  job: () => T | Promise<T>,
): Promise<T> {
  if (!account) return job();
  const turns = ofClients.get(account.client) ?? { running: 0, waiting: [] };
  ofClients.set(account.client, turns);
  account.spendMs(bytes / BYTES_PER_MS);
  if (turns.running < JOBS_PER_CLIENT_MAX) turns.running++;
  else await new Promise<void>((start) => turns.waiting.push(start));
  try {
    return await job();
  } finally {
    const next = turns.waiting.shift();
    if (next) next();
    else turns.running--;
  }
}
