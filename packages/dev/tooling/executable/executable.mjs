// One file with Node, the bundle, its native modules and the web UI: a single executable application of Node (`node:sea`).
// `runtime/` lets the unchanged bundle run from inside it.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { root } from '../bin/setup.mjs';
import { FileTree } from '../package/file-tree.mjs';
import { program } from '../package/program.mjs';
import { nodeRuntime } from '../package/registry.mjs';
import { extendExecutable } from './elf.mjs';
import { entryCode, FIRST_INSTRUCTION, NATIVE_MODULES, PLACEHOLDER_OPTION } from './entry-code.mjs';

/** Node looks for its application only if the last character of this text in its binary is 1. */
const FUSE = 'NODE_SEA_FUSE_fce680ab2cc467b6e072b8b5df1996b2:0';
/** The entry code overwrites this asset with the descriptors. */
const DESCRIPTORS = Buffer.alloc(4 * NATIVE_MODULES, 'fd?\xfe', 'latin1');
/** With these emulators, and Debian's libraries for the other processor, its executable gets a code cache, too. */
const EMULATORS = {
  x64: ['qemu-x86_64', '-L', '/usr/x86_64-linux-gnu'],
  arm64: ['qemu-aarch64', '-L', '/usr/aarch64-linux-gnu'],
};

const made = new Map();

/** The RPM has the same file, so it is made once. */
export function executable(build, arch) {
  if (!made.has(arch)) made.set(arch, makeExecutable(build, arch));
  return made.get(arch);
}

function makeExecutable({ version }, arch) {
  const directory = mkdtempSync(join(tmpdir(), 'tribune-executable-'));
  try {
    const tools = new FileTree();
    for (const one of [arch, process.arch]) tools.add(`node-${one}`, nodeRuntime(one).get('bin/node'), 0o755);
    tools.write(directory);
    // Only the modules for Node-API fit this version of Node.
    const files = program([`linux-${arch}`], { musl: false }).without(/\.abi\d+\./);
    files.write(join(directory, 'files'));
    addCodeCaches(files, directory, arch);
    const content = inject(nodeRuntime(arch).get('bin/node'), application(files, directory), arch);
    return { name: `tribune-${version}-linux-${arch}`, content, mode: 0o755 };
  } finally {
    rmSync(directory, { recursive: true });
  }
}

/** The executable cannot write a code cache beside itself, so it brings one along. */
function addCodeCaches(files, directory, arch) {
  const [command, ...node] = [...(arch === process.arch ? [] : EMULATORS[arch]), join(directory, `node-${arch}`)];
  const script = join(root, 'packages/dev/tooling/bundle/code-cache.cjs');
  spawnSync(command, [...node, script, join(directory, 'files')], {
    stdio: ['ignore', 2, 2],
    env: { PATH: process.env.PATH },
  });
  const caches = new FileTree().copy(join(directory, 'files'), '', (path) => path.endsWith('.code-cache'));
  if (caches.files().length === 0)
    console.error(
      `The executable for ${arch} has no code cache and starts more slowly: ${command} could not run the agent.`,
    );
  files.include(caches, '');
}

/** Returns what Node calls the preparation blob. It is the same for all processors. */
function application(files, directory) {
  const paths = [...files.files().map(({ path }) => path), 'descriptors', 'runtime.js'];
  if (paths.filter((path) => path.endsWith('.node')).length > NATIVE_MODULES)
    throw new Error(`entry-code.mjs makes files for only ${NATIVE_MODULES} native modules`);
  const [{ text: runtime }] = buildSync({
    entryPoints: [join(import.meta.dirname, 'runtime/modules.cjs')],
    bundle: true,
    minify: true,
    platform: 'node',
    format: 'iife',
    globalName: 'runtime',
    define: { EMBEDDED_PATHS: JSON.stringify(paths) },
    write: false,
  }).outputFiles;
  const config = {
    main: 'main.js',
    output: 'blob',
    disableExperimentalSEAWarning: true,
    execArgv: [PLACEHOLDER_OPTION],
    assets: Object.fromEntries(paths.map((path) => [path, `files/${path}`])),
  };
  new FileTree()
    .add('files/descriptors', DESCRIPTORS)
    .add('files/runtime.js', runtime)
    .add('main.js', `${runtime}runtime.main();`)
    .add('config.json', JSON.stringify(config))
    .write(directory);
  const node = join(directory, `node-${process.arch}`);
  execFileSync(node, ['--experimental-sea-config', 'config.json'], { cwd: directory, stdio: 'pipe' });
  return readFileSync(join(directory, 'blob'));
}

function inject(node, blob, arch) {
  const result = extendExecutable(node, { name: 'NODE_SEA_BLOB', content: blob }, ({ entry, content }) => ({
    first: FIRST_INSTRUCTION,
    code: entryCode(arch, {
      entry,
      option: content + onlyPosition(blob, PLACEHOLDER_OPTION),
      descriptors: content + onlyPosition(blob, DESCRIPTORS),
    }),
  }));
  result.write('1', onlyPosition(node, FUSE) + FUSE.length - 1);
  return result;
}

function onlyPosition(bytes, wanted) {
  const position = bytes.indexOf(wanted);
  if (position < 0 || bytes.includes(wanted, position + 1))
    throw new Error(`the executable must contain ${wanted} exactly once`);
  return position;
}
