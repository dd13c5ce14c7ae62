/** The disk space of a server that writes much more than the size of its state. */
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { systemClock } from '@tribune/platform';
import type { RaftNode } from '@tribune/raft-core';
import { ReplicatedState } from '@tribune/raft-core/testing';
import { lead, localNode, writeKey } from './clusters/local-node';
import { EventLoopHolds } from './event-loop-holds';

const USAGE = `Usage: disk-space.mjs [MiB to write, default 5120]
Writes through a state of 50 MiB, and fails if the data directory exceeds 400 MiB.
`;
const MIB = 2 ** 20;
const VALUE_BYTES = 64 * 1024;
const KEYS = (50 * MIB) / VALUE_BYTES;
const WRITERS = 32;
const LIMIT_MIB = 400;

export async function main([given = '5120']: readonly string[]): Promise<void> {
  if (!(Number(given) > 0)) return void process.stdout.write(USAGE);
  const directory = mkdtempSync(join(tmpdir(), 'disk-space-'));
  const node = localNode(directory, new ReplicatedState(systemClock));
  let peak = { all: 0, log: 0, snapshots: 0 };
  const sampler = setInterval(() => {
    const [log, snapshots] = [sizeOf(join(directory, 'log')), sizeOf(join(directory, 'snapshots'))];
    if (log + snapshots > peak.all) peak = { all: log + snapshots, log, snapshots };
  }, 100);
  try {
    await lead(node);
    const startedMs = performance.now();
    const holds = new EventLoopHolds();
    const refused = await writeAll(node, (Number(given) * MIB) / VALUE_BYTES);
    console.log(
      `${given} MiB written in ${((performance.now() - startedMs) / 1000).toFixed(0)} s through a state of 50 MiB, ` +
        `${refused} writes refused: the directory took at most ${mib(peak.all)} MiB (log ${mib(peak.log)}, ` +
        `snapshots ${mib(peak.snapshots)}), ${mib(sizeOf(directory))} MiB at the end; ${holds.stop()}`,
    );
    await node.stop();
    if (peak.all > LIMIT_MIB * MIB) throw new Error(`more than ${LIMIT_MIB} MiB`);
  } finally {
    clearInterval(sampler);
    rmSync(directory, { recursive: true, force: true });
  }
}

/** Sends new writes until `count` are applied. Returns how many were refused because the disk was too slow. */
async function writeAll(node: RaftNode, count: number): Promise<number> {
  let [sent, applied] = [0, 0];
  while (applied < count) {
    const batch = Array.from({ length: WRITERS }, () =>
      writeKey(node, `k${sent % KEYS}`, Buffer.alloc(VALUE_BYTES, sent++)),
    );
    const outcomes = await Promise.all(batch);
    applied += outcomes.filter(Boolean).length;
  }
  return sent - applied;
}

const mib = (bytes: number): string => (bytes / MIB).toFixed(0);

export function sizeOf(path: string): number {
  try {
    const stat = statSync(path);
    return stat.isDirectory() ? readdirSync(path).reduce((sum, name) => sum + sizeOf(join(path, name)), 0) : stat.size;
  } catch {
    // The file was deleted between listing and reading.
    return 0;
  }
}
