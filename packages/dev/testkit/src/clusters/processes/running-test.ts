import { crc32 } from 'node:zlib';

/** The Jest environment of `tooling` provides this. */
interface RunningTest {
  /** The path from its package's directory. */
  readonly file: string;
  readonly notes: Set<string>;
}

const runningTest = (): RunningTest | undefined => (globalThis as { runningTest?: RunningTest }).runningTest;

/** A test file always has the same seed, unless `TRIBUNE_SEED` gives another. */
export function seedOfTest(): number {
  const given = process.env.TRIBUNE_SEED;
  if (given === undefined) return crc32(runningTest()?.file ?? '') % 1_000_000;
  if (!/^\d+$/.test(given)) throw new Error(`TRIBUNE_SEED must be a whole number, not "${given}"`);
  return Number(given);
}

/** From now on, each failed test of the current file prints this line. */
export function noteForFailures(line: string): void {
  runningTest()?.notes.add(line);
}
