import { execFileSync } from 'node:child_process';

/** Every commit is tested with other seeds, and always with the same ones. */
export function firstSeedOfCommit(count: number): number {
  try {
    const commit = execFileSync('git', ['rev-parse', 'HEAD'], { cwd: __dirname, stdio: ['ignore', 'pipe', 'ignore'] });
    return 1_000_000 + parseInt(commit.toString().slice(0, 6), 16) * count;
  } catch {
    return 1; // A copy without git history.
  }
}
