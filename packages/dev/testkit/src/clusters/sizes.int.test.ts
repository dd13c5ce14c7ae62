import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { SizeChoice } from './sizes';

const PAGE = { name: 'example.page', default: 1_000, min: 2 };

test('a size that changes results keeps its default, and so does a shared one beside an older release', () => {
  expect(new SizeChoice(1, 'smallest').choose({ ...PAGE, changesResults: true }).value).toBe(1_000);
  expect(new SizeChoice(1, 'smallest', true).choose({ ...PAGE, isShared: true }).value).toBe(1_000);
  expect(new SizeChoice(1, 'smallest').choose({ ...PAGE, isShared: true }).value).toBe(2);
});

test('the preloaded choice reaches a process, its threads, and children without the variables of Tribune', () => {
  const size = `process[Symbol.for('tribune.sizeChooser')](${JSON.stringify(PAGE)})`;
  const print = `require('node:fs').writeSync(1, String(${size}.value))`;
  const program = `${print};
    delete process.env.TRIBUNE_TEST_SIZES;
    child_process.execFileSync(process.execPath, ['-e', process.argv[1]], { stdio: 'inherit' });
    new worker_threads.Worker(process.argv[1], { eval: true, execArgv: [] });`;
  const NODE_OPTIONS = `--require ${JSON.stringify(join(__dirname, '../../bin/sizes.cjs'))}`;
  const env = { NODE_OPTIONS, TRIBUNE_TEST_SIZES: 'smallest:1' };
  expect(execFileSync(process.execPath, ['-e', program, print], { env, encoding: 'utf8' })).toBe('222');
});
