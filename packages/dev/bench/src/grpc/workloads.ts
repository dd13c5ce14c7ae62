import { randomUUID } from 'node:crypto';
import { Latencies } from '../measure';
import { PREFIX, VALUE, type Application } from './application';

/** A new watch of etcd takes over 100 ms. */
const OPENED_AT_ONCE = 20;
const TURN_MS = 50;
const WARM_UP_PART = 0.4;

export interface Workload {
  run(): Promise<unknown>;
  close?(): void;
}

export type Prepare = (application: Application, watchers: number) => Promise<Workload>;

const newKey = (): string => PREFIX + randomUUID();
/** A write of the same value would change nothing. */
const newValue = (): Buffer => Buffer.alloc(VALUE.length, randomUUID());

export const WORKLOADS: Readonly<Record<string, Prepare>> = {
  async read(application) {
    const key = newKey();
    await application.write(key, VALUE);
    return { run: () => application.read(key) };
  },
  async write(application) {
    const key = newKey();
    return { run: () => application.write(key, newValue()) };
  },
  async lock(application) {
    const key = newKey();
    return { run: () => application.lockAndUnlock(key) };
  },
  watchers: prepareWatchers,
};

async function prepareWatchers(application: Application, count: number): Promise<Workload> {
  const key = newKey();
  const closers: (() => void)[] = [];
  let received: ((bytes: Buffer) => void) | undefined;
  const open = (): Promise<unknown> =>
    new Promise((opened) => closers.push(application.watch(key, (bytes) => (received ?? opened)(bytes))));
  while (closers.length < count)
    await Promise.all(Array.from({ length: Math.min(OPENED_AT_ONCE, count - closers.length) }, open));
  return {
    run() {
      const value = newValue();
      const encoded = Buffer.from(value.toString('base64'));
      let left = count;
      const delivered = new Promise<void>((resolve) => {
        received = (bytes) => {
          if ((bytes.includes(value) || bytes.includes(encoded)) && --left === 0) resolve();
        };
      });
      return Promise.all([delivered, application.write(key, value)]);
    },
    close: () => closers.forEach((close) => close()),
  };
}

/** Runs the workloads in short turns, so that a change of the machine's speed affects all alike. */
export async function compare(workloads: readonly Workload[], totalMs: number): Promise<readonly Latencies[]> {
  await inTurns(workloads, totalMs * WARM_UP_PART);
  return inTurns(workloads, totalMs * (1 - WARM_UP_PART));
}

async function inTurns(workloads: readonly Workload[], totalMs: number): Promise<readonly Latencies[]> {
  const results = workloads.map(() => new Latencies());
  for (const endMs = performance.now() + totalMs; performance.now() < endMs;)
    for (const [at, workload] of workloads.entries())
      for (const turnEndMs = performance.now() + TURN_MS; performance.now() < turnEndMs;) {
        const startMs = performance.now();
        await workload.run();
        results[at]!.add(performance.now() - startMs);
      }
  return results;
}
