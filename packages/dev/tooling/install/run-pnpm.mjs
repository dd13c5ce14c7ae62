// Runs `pnpm install` with the arguments of this script. It is a process of its own, so that a synchronous caller shows pnpm's
// progress, and still gets a diagnosis of its output.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { manifest, root, stop, TOOLS } from './checkout.mjs';
import { npmConfiguration, npmEnvironment, withArchive } from './npm.mjs';
import { remedyFor } from './remedies.mjs';
import { unpack } from './unpack.mjs';

const OUTPUT_MAX = 1 << 16;

/** npx is not used, because it cannot repair its own directory after Ctrl-C. */
function pinnedPnpm() {
  const [name, version] = manifest.packageManager.split('@');
  const directory = join(TOOLS, `${name}-${version}`);
  if (!existsSync(directory))
    withArchive(name, version, undefined, (archive) =>
      unpack(archive, 'package', (path) => renameSync(path, directory)),
    );
  return join(directory, 'bin/pnpm.cjs');
}

/** Resolves with the end of the output if pnpm has failed. */
async function installWith(pnpm) {
  // npm sets `force` when it installs from git, and pnpm would then download the binaries of all platforms.
  const env = { ...npmEnvironment(), npm_config_force: 'false', TRIBUNE_INSTALLS: '1' };
  const words = [pnpm, 'install', '--frozen-lockfile', ...process.argv.slice(2)];
  const child = spawn(process.execPath, words, { cwd: root, stdio: ['ignore', 'pipe', 'pipe'], env });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text) => {
      process.stderr.write(text);
      output = (output + text).slice(-OUTPUT_MAX);
    });
  const [status] = await once(child, 'close');
  return status === 0 ? undefined : output;
}

async function failure() {
  try {
    return await installWith(pinnedPnpm());
  } catch (error) {
    console.error(error.message);
    return error.message;
  }
}

/** pnpm keeps a copy of the lock file of the last installation. */
function hasAllPackages() {
  const copy = join(root, 'node_modules/.pnpm/lock.yaml');
  return existsSync(copy) && readFileSync(copy).equals(readFileSync(join(root, 'pnpm-lock.yaml')));
}

const hadAllPackages = hasAllPackages();
const output = await failure();
if (output !== undefined && !(hadAllPackages && hasAllPackages()))
  stop(`\n${remedyFor(output, npmConfiguration().registry ?? 'the registry')}`);
