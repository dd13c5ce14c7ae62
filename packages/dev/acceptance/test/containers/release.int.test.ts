import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { ROOT } from '@tribune/testkit';
import { ENGINE, engine } from '../../src/containers/engine';

const IMAGES = ['agent', 'raft-core', 'gossip', 'catalog-api', 'dns-gateway', 'health-runner'];
const TAG = `trial-${process.pid}`;

/** Runs the check with which `npm run release` ends. */
function trial(): { readonly status: number | null; readonly stderr: string } {
  const script = `import { tryImages } from './trial.mjs'; await tryImages(...process.argv.slice(1));`;
  const options = { cwd: join(ROOT, 'packages/dev/tooling/release'), encoding: 'utf8' } as const;
  return spawnSync(process.execPath, ['--input-type=module', '-e', script, ENGINE, TAG], options);
}

beforeEach(async () => {
  for (const name of IMAGES) await engine('tag', `tribune/${name}`, `tribune/${name}:${TAG}`);
});
afterEach(async () => {
  await engine('rmi', ...IMAGES.map((name) => `tribune/${name}:${TAG}`));
  expect(await engine('ps', '--all', '--quiet', '--filter', 'name=tribune-trial-')).toBe('');
});

it('a release accepts the images', () => {
  const { status, stderr } = trial();
  expect(stderr.match(/starts and stores a key/g) ?? stderr).toHaveLength(2);
  expect(status).toBe(0);
});

it.each([
  ['agent', 'tribune.js'],
  ['dns-gateway', 'dns-gateway.js'],
])('a release refuses an image of %s that lacks its program', (name, file) => {
  const input = `FROM tribune/${name}\nUSER root\nRUN rm /usr/lib/tribune/${file}\nUSER 1000:1000\n`;
  execFileSync(ENGINE, ['build', '--quiet', '--tag', `tribune/${name}:${TAG}`, '-'], { input });
  const { status, stderr } = trial();
  expect(stderr).toMatch(/did not store a key:\n.*(No such file|not found)/);
  expect(status).toBe(1);
});
