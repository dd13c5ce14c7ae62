import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

const LIBC = join(__dirname, '../../dist/child/libc.js');

// Like a file on a failed disk, a closed descriptor cannot be synced.
test.each(['process.exitCode = 3', 'process.exit(3)'])('%s ends a process whose stderr cannot be synced', (exit) => {
  const script = `require(process.argv[1]).libc(); fs.closeSync(2); ${exit}`;
  const { status } = spawnSync(process.execPath, ['-e', script, LIBC], { timeout: 60_000, killSignal: 'SIGKILL' });
  expect(status).toBe(3);
});
