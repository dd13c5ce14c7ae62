/** The effect of a snapshot of a large state on concurrent writes, and the time to load it. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PerformanceObserver } from 'node:perf_hooks';
import { setTimeout as pause } from 'node:timers/promises';
import { systemClock } from '@tribune/platform';
import { ReplicatedState } from '@tribune/raft-core/testing';
import { lead, localNode, writeKey } from './clusters/local-node';
import { EventLoopHolds } from './event-loop-holds';

const USAGE = `Usage: node --expose-gc snapshot-cost.mjs [keys, default 1000000] [bytes of a value, default 64]
`;
const WRITERS = 64;
const PORTION = 2_000;
const MEASURE_MS = 8_000;
const ONLY_ON_REQUEST = { snapshotThreshold: 1e9, snapshotThresholdBytes: 1e12 };

type Write = (i: number) => Promise<void>;

export async function main([keys = '1000000', bytes = '64']: readonly string[]): Promise<void> {
  if (!(Number(keys) > 0 && Number(bytes) >= 4)) return void process.stdout.write(USAGE);
  const directory = mkdtempSync(join(tmpdir(), 'snapshot-cost-'));
  try {
    await writeAndSave(directory, Number(keys), Buffer.alloc(Number(bytes), 'v'));
    const state = new ReplicatedState(systemClock);
    const node = localNode(directory, state, ONLY_ON_REQUEST);
    globalThis.gc?.();
    await measure('start from the snapshot', () => node.start());
    console.log(`${state.machine.view.tables.kv.size} keys`);
    await node.stop();
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

async function writeAndSave(directory: string, keys: number, value: Buffer): Promise<void> {
  const state = new ReplicatedState(systemClock);
  const node = localNode(directory, state, ONLY_ON_REQUEST);
  let written = 0;
  const write: Write = async (i) => {
    // Each value is different, because an equal write would change nothing.
    value.writeUInt32BE(++written, 0);
    if (!(await writeKey(node, `bench/key-${i % keys}`, value))) throw new Error('a write was refused');
  };
  await lead(node);
  for (let i = 0; i < keys; i += PORTION)
    await Promise.all(Array.from({ length: Math.min(PORTION, keys - i) }, (_, k) => write(i + k)));
  console.log(`${state.machine.view.tables.kv.size} keys`);
  globalThis.gc?.();
  const alone = await measure('writes alone', () => pause(MEASURE_MS), write);
  // A node has no public way to take a snapshot on request.
  const during = await measure('writes during a snapshot', () => node['snapshotWork'].take(), write);
  console.log(`rate during the snapshot: ${((100 * during) / alone).toFixed(0)} %`);
  await node.stop();
}

/** Runs `work` during writes, prints how long the event loop was blocked, and returns the write rate. */
async function measure(name: string, work: () => Promise<unknown>, write?: Write): Promise<number> {
  const collectionsMs: number[] = [];
  const observer = new PerformanceObserver((list) =>
    collectionsMs.push(...list.getEntries().map(({ duration }) => duration)),
  );
  observer.observe({ entryTypes: ['gc'] });
  const holds = new EventLoopHolds();
  const startedMs = performance.now();
  const load = { isOver: false, writes: 0 };
  const writers = Array.from({ length: write ? WRITERS : 0 }, async (_, id) => {
    for (let i = id; !load.isOver; i += WRITERS, load.writes++) await write!(i);
  });
  await work();
  const seconds = (performance.now() - startedMs) / 1000;
  load.isOver = true;
  const held = holds.stop();
  await Promise.all(writers);
  observer.disconnect();
  const rate = Math.round(load.writes / seconds);
  const gcMs = collectionsMs.filter((ms) => ms >= 1).reduce((sum, ms) => sum + ms, 0);
  console.log(
    `${name}: ${seconds.toFixed(1)} s, ${rate} writes/s; gc ${gcMs.toFixed(0)} ms in all, longest ` +
      `${Math.max(0, ...collectionsMs).toFixed(1)} ms; rss ${(process.memoryUsage.rss() / 2 ** 20).toFixed(0)} MiB; ${held}`,
  );
  return rate;
}
