import { rmSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { constants } from 'node:os';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
const WITH_CONTENTS = { recursive: true, force: true } as const;

const paths = new Set<string>();

/** Runs `work`, and then removes the file or directory. It is also removed if a signal ends the process before. */
export async function withTemporaryPath<T>(path: string, work: () => Promise<T>): Promise<T> {
  if (paths.size === 0) for (const signal of SIGNALS) process.on(signal, endBy);
  paths.add(path);
  try {
    return await work();
  } finally {
    await rm(path, WITH_CONTENTS);
    paths.delete(path);
    if (paths.size === 0) for (const signal of SIGNALS) process.off(signal, endBy);
  }
}

function endBy(signal: (typeof SIGNALS)[number]): void {
  // A command that handles the signal itself ends its work in order.
  if (process.listenerCount(signal) > 1) return;
  for (const path of paths) rmSync(path, WITH_CONTENTS);
  process.exit(128 + constants.signals[signal]);
}
