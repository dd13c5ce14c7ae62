// A zip archive for Windows. Its command is a copy of node.exe with a loader, because native modules have to be files there.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import { NtExecutable, NtExecutableResource } from 'pe-library';
import { root } from '../bin/setup.mjs';
import { FileTree } from './file-tree.mjs';
import { program, thirdPartyLicences } from './program.mjs';
import { nodeRuntime, windowsRuntime } from './registry.mjs';

const FUSE = 'NODE_SEA_FUSE_fce680ab2cc467b6e072b8b5df1996b2:';
const RT_RCDATA = 10;
/** The format has no earlier time. */
const EPOCH_MIN = Date.UTC(1980, 0, 2) / 1000;

/**
 * @param {{ version: string, epoch: number }} build
 * @returns {{ name: string, content: Uint8Array }}
 */
export function windowsArchive({ version, epoch }) {
  const node = windowsRuntime();
  const tree = new FileTree()
    .add('tribune.exe', withLoader(node.get('bin/node.exe')))
    .include(program(['win32-x64'], { musl: false }), 'lib')
    .copy(join(root, 'deploy/packages/README.md'), 'README.md')
    .copy(join(root, 'CHANGELOG.md'), 'CHANGELOG.md')
    .copy(join(root, 'LICENSE'), 'LICENSE')
    .add('licences/node', nodeRuntime(process.arch).get('LICENSE'))
    .add('licences/third-party', thirdPartyLicences());
  const files = Object.fromEntries(tree.files().map(({ path, content }) => [path, content]));
  // A zip archive has local times, so a time without a zone gives the same bytes everywhere.
  const mtime = new Date(Math.max(epoch, EPOCH_MIN) * 1000).toISOString().replace('Z', '');
  return { name: `tribune-${version}-windows-x64.zip`, content: zipSync(files, { mtime }) };
}

/** Node's signature would be invalid afterwards, and is dropped. @param {Buffer} node */
function withLoader(node) {
  const executable = NtExecutable.from(node, { ignoreCert: true });
  const resources = NtExecutableResource.from(executable);
  resources.entries.push({
    type: RT_RCDATA,
    id: 'NODE_SEA_BLOB',
    lang: 0,
    codepage: 0,
    bin: Uint8Array.from(loaderBlob()).buffer,
  });
  resources.outputResource(executable);
  const result = Buffer.from(executable.generate());
  result.write(`${FUSE}1`, result.indexOf(`${FUSE}0`));
  return result;
}

/** The blob is the same for all systems, but the same version of Node must make it. */
function loaderBlob() {
  const directory = mkdtempSync(join(tmpdir(), 'tribune-windows-'));
  try {
    new FileTree()
      .add('node', nodeRuntime(process.arch).get('bin/node'), 0o755)
      .copy(join(root, 'deploy/packages/windows/start.js'), 'start.js')
      .add('config.json', JSON.stringify({ main: 'start.js', output: 'blob', disableExperimentalSEAWarning: true }))
      .write(directory);
    execFileSync('./node', ['--experimental-sea-config', 'config.json'], { cwd: directory, stdio: 'pipe' });
    return readFileSync(join(directory, 'blob'));
  } finally {
    rmSync(directory, { recursive: true });
  }
}
