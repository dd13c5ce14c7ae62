import { setTimeout as pause } from 'node:timers/promises';

/** Takes a step at a fixed interval while the work lasts, however long the steps take. Then waits for all of them. */
export async function repeatDuring<T>(work: Promise<T>, intervalMs: number, step: () => Promise<void>): Promise<T> {
  const progress = { isDone: false };
  const steps: Promise<void>[] = [];
  const repeat = async (): Promise<void> => {
    for (; !progress.isDone; await pause(intervalMs)) steps.push(step());
  };
  void repeat();
  try {
    return await work;
  } finally {
    progress.isDone = true;
    await Promise.all(steps);
  }
}
