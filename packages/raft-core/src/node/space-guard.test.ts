import { SimClock } from '@tribune/testkit';
import type { Ballast } from '../storage/ballast';
import { SpaceGuard } from './space-guard';

const MIB = 1024 * 1024;

/** A disk that other programs fill more and more. */
function world(free: number, size = 100_000 * MIB) {
  const clock = new SimClock();
  const told: string[] = [];
  const disk = { free };
  const ballast = {
    bytes: 16 * MIB,
    heldBytes: 0,
    open: async () => undefined,
    fill: async () => {
      disk.free -= ballast.bytes - ballast.heldBytes;
      ballast.heldBytes = ballast.bytes;
    },
    release: async () => {
      disk.free += ballast.heldBytes;
      ballast.heldBytes = 0;
    },
  } satisfies Ballast;
  const guard = new SpaceGuard(
    { freeBytesMin: 256 * MIB },
    {
      clock,
      ballast,
      freeBytes: async () => disk.free,
      diskBytes: async () => size,
      snapshotBytes: () => 10 * MIB,
      onNearlyFull: () => told.push('short'),
      onReleased: (freeBytes) => told.push(`released, ${freeBytes / MIB} MiB free`),
    },
  );
  const seconds = async (count: number): Promise<void> => {
    for (let i = 0; i < count; i++) {
      clock.advance(1000);
      for (let turn = 0; turn < 20; turn++) await Promise.resolve();
    }
  };
  return { disk, ballast, guard, told, seconds };
}

it('writes the ballast file after enough space was free for a while', async () => {
  const { disk, ballast, guard, seconds } = world(1000 * MIB);
  await guard.start();
  await seconds(5);
  expect(ballast.heldBytes).toBe(0);
  await seconds(10);
  expect([ballast.heldBytes, disk.free]).toEqual([16 * MIB, 984 * MIB]);
  await guard.stop();
});

it('counts the ballast file as free space', async () => {
  const { disk, ballast, guard, told, seconds } = world(1000 * MIB);
  await guard.start();
  await seconds(15);
  disk.free = 245 * MIB;
  await seconds(2);
  expect([guard.isNearlyFull, ballast.heldBytes, told]).toEqual([false, 16 * MIB, []]);
  await guard.stop();
});

it('refuses writes first, deletes the ballast file when the disk is full, and writes it again later', async () => {
  const { disk, ballast, guard, told, seconds } = world(1000 * MIB);
  await guard.start();
  await seconds(15);
  disk.free = 100 * MIB;
  await seconds(1);
  expect([guard.isNearlyFull, ballast.heldBytes, told]).toEqual([true, 16 * MIB, ['short']]);
  disk.free = 0;
  await seconds(1);
  expect([guard.isNearlyFull, ballast.heldBytes, told]).toEqual([true, 0, ['short', 'released, 16 MiB free']]);
  // The space that was freed is not used again at once, and a server that became leader meanwhile transfers leadership
  // too.
  await seconds(20);
  expect([ballast.heldBytes, told.filter((what) => what === 'short').length]).toEqual([0, 3]);
  disk.free = 900 * MIB;
  await seconds(1);
  expect(guard.isNearlyFull).toBe(false);
  await seconds(12);
  expect(ballast.heldBytes).toBe(16 * MIB);
  await guard.stop();
});

it('a server that starts on a full disk can delete the ballast file of its last run', async () => {
  const { ballast, guard, told } = world(0);
  ballast.heldBytes = 16 * MIB;
  await guard.start();
  expect([guard.isNearlyFull, ballast.heldBytes, told]).toEqual([true, 0, ['released, 16 MiB free', 'short']]);
  await guard.stop();
});

it('looks less often while much is free, and every second again when it is not', async () => {
  const { disk, guard, seconds } = world(100_000 * MIB);
  await guard.start();
  await seconds(15);
  disk.free = 1000 * MIB;
  await seconds(4);
  expect(guard.availableBytes).toBe(100_000 * MIB);
  await seconds(1);
  disk.free = 100 * MIB;
  await seconds(1);
  expect(guard.isNearlyFull).toBe(true);
  await guard.stop();
});

it('lets a small volume be written to until a quarter of it is left', async () => {
  const { disk, guard, seconds } = world(240 * MIB, 240 * MIB);
  await guard.start();
  expect([guard.isNearlyFull, guard.requiredBytes]).toEqual([false, 60 * MIB]);
  disk.free = 59 * MIB;
  await seconds(1);
  expect(guard.isNearlyFull).toBe(true);
  await guard.stop();
});
