/** The long suites are also the benchmarks of failures. `BENCHMARK=1` says that the machine is quiet enough for that. */
const IS_BENCHMARK = process.env.BENCHMARK === '1';

/** Compares a figure that depends on the machine's speed with its upper limit. A miss fails a benchmark, and a test only prints it. */
export function speedGoal(what: string, measured: number, limit: number): void {
  if (measured <= limit) return;
  const miss = `missed speed goal: ${what} is ${measured}, above ${limit}`;
  if (IS_BENCHMARK) throw new Error(miss);
  process.stdout.write(`${miss}\n`);
}
