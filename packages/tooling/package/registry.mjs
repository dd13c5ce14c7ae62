// Compiled binaries for every platform, as packages of the npm registry. npm keeps them in its cache.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { list } from 'tar';
import { root } from '../bin/setup.mjs';
import { NODE, withArchive } from '../runtime/shipped-node.mjs';

/** The files of Node's binary distribution for Linux, by path. */
export const nodeRuntime = (arch) =>
  download(`node-linux-${arch}`, NODE.version, NODE.integrity[arch], /^(bin\/node|LICENSE)$/);

/** The compiled files of an optional dependency for another platform, in the version of the lock file. */
export function compiledFiles(name) {
  const lock = readFileSync(join(root, 'pnpm-lock.yaml'), 'utf8');
  const found = new RegExp(`'${name}@([^']+)':\\n +resolution: {integrity: ([^}]+)}`).exec(lock);
  if (!found) throw new Error(`pnpm-lock.yaml does not name ${name}`);
  return download(name, found[1], found[2], /\.node$/);
}

const downloaded = new Map();

/** Downloads a package once, checks it, and gives the wanted files by path. */
function download(name, version, integrity, wanted) {
  if (!downloaded.has(name))
    downloaded.set(
      name,
      withArchive(name, version, integrity, (archive) => read(archive, wanted)),
    );
  return downloaded.get(name);
}

function read(archive, wanted) {
  const files = new Map();
  const onReadEntry = (entry) => {
    const path = entry.path.replace(/^[^/]+\//, '');
    const chunks = [];
    if (wanted.test(path))
      entry.on('data', (chunk) => chunks.push(chunk)).on('end', () => files.set(path, Buffer.concat(chunks)));
    else entry.resume();
  };
  list({ file: archive, sync: true, onReadEntry });
  return files;
}
