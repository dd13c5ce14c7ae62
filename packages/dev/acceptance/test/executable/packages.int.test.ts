import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, realpathSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { BareMachine } from '../../src/bare-machine';
import { executableFor, madePackage } from '../../src/made-packages';

const run = (command, ...args) => execFileSync(command, args, { encoding: 'utf8', stdio: 'pipe' });
const RPM_ARCH = { x64: 'x86_64', arm64: 'aarch64' }[process.arch];

test('the checksums fit, and the SBOM names the runtime, native modules and libraries of the web UI', () => {
  const checked = execFileSync('sha256sum', ['--check', 'SHA256SUMS'], { cwd: process.env.TRIBUNE_EXECUTABLES });
  expect(String(checked)).toContain('.cdx.json: OK');
  const { components } = JSON.parse(readFileSync(madePackage(/\.cdx\.json$/), 'utf8'));
  expect(components.map(({ name }) => name)).toEqual(
    expect.arrayContaining(['node', 'classic-level', 'koffi', 'msgpackr-extract', '@grpc/grpc-js', 'jose', 'preact']),
  );
});

test('rpm installs, verifies and removes the packages, with their scripts', () => {
  const machine = new BareMachine(executableFor(process.arch));
  const inRoot = (path) => join(machine.root, path);
  try {
    for (const tool of ['/bin/sh', '/bin/rm', '/usr/bin/getent', '/usr/sbin/groupadd', '/usr/sbin/useradd'])
      for (const path of [tool, ...run('ldd', tool).match(/\/\S+/g)]) cpSync(realpathSync(path), inRoot(path));
    mkdirSync(inRoot('etc'));
    writeFileSync(inRoot('etc/passwd'), 'root:x:0:0::/root:/bin/sh\n');
    writeFileSync(inRoot('etc/group'), 'root:x:0:\n');
    // The machine has no database of packages that could provide the libraries.
    const rpm = (...args) => run('rpm', `--root=${machine.root}`, ...args);
    const files = [madePackage(new RegExp(`${RPM_ARCH}\\.rpm$`)), madePackage(/noarch\.rpm$/)];
    for (const file of [...files, madePackage(/aarch64\.rpm$/)])
      expect(rpm('--checksig', file)).toContain('digests OK');
    expect(rpm('--install', '--nodeps', ...files)).toContain('Tribune is installed');
    expect(rpm('--verify', '--nodeps', 'tribune', 'tribune-consul')).toBe('');
    expect(run(inRoot('usr/bin/consul'), 'version')).toContain('Implementation Tribune');
    const { uid } = statSync(inRoot('var/lib/tribune'));
    expect(readFileSync(inRoot('etc/passwd'), 'utf8')).toMatch(new RegExp(`^tribune:.:${uid}:`, 'm'));
    writeFileSync(inRoot('var/lib/tribune/node-id'), 'kept');
    rpm('--erase', 'tribune-consul', 'tribune');
    expect(['usr/bin/tribune', 'var/lib/tribune/node-id'].map(inRoot).map(existsSync)).toEqual([false, true]);
  } finally {
    machine.dispose();
  }
}, 300_000);
