import { silentLogger } from '@tribune/platform';
import { SimClock } from '@tribune/testkit';
import { noConfiguration } from '../core/membership';
import type { SnapshotStore } from '../storage/snapshot-store';
import { completeOptions } from './options';
import { Snapshots, type SnapshotsCollaborators } from './snapshots';

const KIB = 1024;
const MIB = 1024 * KIB;
/** 16,384 commands (the default threshold) of this size are 2 MiB. */
const COMMAND_BYTES = 128;

const LAST = 1_000;

function snapshotsAfter(stateBytes: number, stateMachine = {}): Snapshots {
  const last = { meta: { index: LAST, term: 1, configuration: noConfiguration }, bytes: stateBytes };
  const snapshotStore = { latest: () => last, save: async () => last } as unknown as SnapshotStore;
  const ports = {
    snapshotStore,
    stateMachine,
    clock: new SimClock(),
    logger: silentLogger,
  } as unknown as SnapshotsCollaborators;
  return new Snapshots(completeOptions({ id: 'a', address: '127.0.0.1:1' }), ports);
}

/** The number of commands until the next snapshot is due, after a snapshot of that size. */
function commandsUntilDue(stateBytes: number, commandBytes = COMMAND_BYTES): number {
  const snapshots = snapshotsAfter(stateBytes);
  snapshots.volume.applied(LAST, 0);
  for (let index = LAST + 1; ; index++) {
    snapshots.volume.applied(index, commandBytes);
    if (snapshots.isDue(index)) return index - LAST;
  }
}

test.each([0, 100 * KIB, 255 * KIB])('a state of %d bytes is written after the default number of commands', (bytes) => {
  expect(commandsUntilDue(bytes)).toBe(16_384);
});

test('a larger state is written when the log has four times its size', () => {
  expect(commandsUntilDue(MIB)).toBe((4 * MIB) / COMMAND_BYTES);
});

test.each([20 * MIB, 500 * MIB])(
  'a state of %d bytes is written after four times the default number of commands',
  (bytes) => {
    expect(commandsUntilDue(bytes)).toBe(4 * 16_384);
  },
);

test('large commands make a snapshot due by their volume', () => {
  expect(commandsUntilDue(0, MIB)).toBe(32);
  expect(commandsUntilDue(16 * MIB, MIB)).toBe(32);
});

test('that volume grows to twice the size of the state, within a limit', () => {
  expect([40, 500].map((size) => commandsUntilDue(size * MIB, MIB))).toEqual([80, 96]);
});

test.each([0, 40, 48, 500])('with a state of %d MiB, the log has room for the writes during a snapshot', (size) => {
  const snapshots = snapshotsAfter(size * MIB);
  const [trailing, meanwhile] = [16, 32];
  snapshots.volume.applied(LAST, (trailing + commandsUntilDue(size * MIB, MIB) + meanwhile) * MIB);
  expect(snapshots.logFill).toBeLessThan(1);
});

test('the log is too long when it is never compacted, and never when it is compacted regularly', () => {
  const [kept, cleared] = [snapshotsAfter(MIB), snapshotsAfter(MIB)];
  for (let index = 1; index <= 200_000; index++) {
    for (const { volume } of [kept, cleared]) volume.applied(index, KIB);
    if (index % 16_384 === 0) cleared.cleared(index - 10_001);
    if (index % 1_000 === 0) expect(cleared.logFill).toBeLessThanOrEqual(1);
  }
  expect(kept.logFill).toBeGreaterThan(1);
});

test('a compaction that ends after a later one does not make the log longer', () => {
  const snapshots = snapshotsAfter(MIB);
  for (let index = 1; index <= 200; index++) snapshots.volume.applied(index, MIB);
  snapshots.cleared(180);
  const fill = snapshots.logFill;
  snapshots.cleared(140);
  expect([snapshots.logFill, fill < 1]).toEqual([fill, true]);
});

test('a reload changes when the next snapshot is due, and what stays behind it', () => {
  const snapshots = snapshotsAfter(0);
  const due = (commands: number): boolean => snapshots.isDue(LAST + commands);
  snapshots.reload({ snapshotThreshold: 100, trailingLogs: 10 });
  expect([due(99), due(100), snapshots.compactionPoint(LAST)]).toEqual([false, true, LAST - 10]);
  snapshots.reload({});
  expect([due(16_383), due(16_384), snapshots.compactionPoint(LAST)]).toEqual([false, true, 0]);
});

test('a backup makes a snapshot due only when it is complete, and takes no room from other writes', async () => {
  const backups = { bytes: 0, isArriving: true };
  const snapshots = snapshotsAfter(MIB, { backups, snapshot: () => ({ chunks: [] }) });
  snapshots.volume.applied(LAST, 0);
  const end = LAST + 300;
  for (let index = LAST + 1; index <= end; index++) snapshots.volume.applied(index, 2 * MIB);
  backups.bytes = 600 * MIB;
  expect([snapshots.isDue(end), snapshots.logFill]).toEqual([false, 0]);
  backups.isArriving = false;
  expect([snapshots.isDue(end), snapshots.logFill]).toEqual([true, 0]);
  await snapshots.take({ index: end, term: 1, configuration: noConfiguration });
  snapshots.cleared(end);
  snapshots.volume.applied(end + 1, 200 * MIB);
  expect(snapshots.logFill).toBeGreaterThan(1);
});
