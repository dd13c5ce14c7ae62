import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { ROOT, skipUnless } from '@tribune/testkit';
import { PUBLIC_PROTOS } from '../src/grpc-page';

const BUF = join(__dirname, '../node_modules/@bufbuild/buf/bin/buf');
const LAST_RELEASE = `import { PREVIOUS_RELEASE } from './packages/dev/tooling/suites/releases.mjs';
  process.stdout.write(PREVIOUS_RELEASE.commit);`;

const options = { cwd: ROOT, encoding: 'utf8' } as const;
const commit = execFileSync(process.execPath, ['--input-type=module', '--eval', LAST_RELEASE], options);
const released = (path: string): string => spawnSync('git', ['show', `${commit}:${path}`], options).stdout ?? '';
const current = (path: string): string => readFileSync(join(ROOT, path), 'utf8');

function moduleOf(parent: string, read: (path: string) => string): string {
  const directory = mkdtempSync(join(parent, 'module-'));
  for (const path of PUBLIC_PROTOS) if (read(path)) writeFileSync(join(directory, basename(path)), read(path));
  return directory;
}

/** Applies buf's strictest rules, which also protect generated code. A release without a `go_package` may gain one. */
function breaking(read: (path: string) => string): { readonly status: number | null; readonly output: string } {
  const parent = mkdtempSync(join(tmpdir(), 'tribune-buf-'));
  const except = released(PUBLIC_PROTOS[0]!).includes('go_package') ? [] : ['FILE_SAME_GO_PACKAGE'];
  const config = JSON.stringify({ version: 'v2', breaking: { use: ['FILE'], except } });
  const argv = [BUF, 'breaking', '--against', moduleOf(parent, released), '--config', config];
  const env = { ...process.env, BUF_CACHE_DIR: join(parent, 'cache') };
  const { status, stdout, stderr } = spawnSync(process.execPath, argv, {
    ...options,
    cwd: moduleOf(parent, read),
    env,
  });
  rmSync(parent, { recursive: true });
  return { status, output: stdout + stderr };
}

skipUnless(released(PUBLIC_PROTOS[0]!) !== '', 'the full git history').test(
  'buf finds no breaking change since the last release',
  () => {
    expect(breaking(current)).toEqual({ status: 0, output: '' });
    expect(breaking((path) => current(path).replace('passing_only', 'healthy')).output).toContain('passing_only');
  },
);
