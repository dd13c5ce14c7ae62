// Archives that are the same, byte for byte, whenever and wherever they are made from the same files.
import { gzipSync } from 'node:zlib';
import { Header } from 'tar';

const BLOCK = 512;

/** For small files. Debian asks for the best compression. */
export const gzip = (content) => gzipSync(content, { level: 9 });
const padding = (length, block) => Buffer.alloc((block - (length % block)) % block);

/** A compressed tar archive. All names begin with `prefix`. */
export function tarball(tree, epoch, prefix) {
  const folders = tree
    .folders()
    .map((path) => ({ path: `${path}/`, type: 'Directory', mode: 0o755, content: Buffer.alloc(0) }));
  const top = { path: '', type: 'Directory', mode: 0o755, content: Buffer.alloc(0) };
  const parts = [top, ...folders, ...tree.files()].flatMap(({ content, ...file }) => [
    header({ ...file, path: `${prefix}${file.path}`, size: content.length, mtime: new Date(epoch * 1000) }),
    content,
    padding(content.length, BLOCK),
  ]);
  return gzipSync(Buffer.concat([...parts, Buffer.alloc(2 * BLOCK)]));
}

function header(fields) {
  const block = Buffer.alloc(BLOCK);
  const needsExtension = new Header({ ...fields, uid: 0, gid: 0, uname: 'root', gname: 'root' }).encode(block);
  if (needsExtension) throw new Error(`the path is too long for an archive: ${fields.path}`);
  return block;
}

/** An `ar` archive, the format of Debian packages. `members` are pairs of name and content. */
export function ar(members, epoch) {
  const parts = members.flatMap(([name, content]) => [
    `${name.padEnd(16)}${String(epoch).padEnd(12)}0     0     100644  ${String(content.length).padEnd(10)}\`\n`,
    content,
    content.length % 2 === 1 ? '\n' : '',
  ]);
  return Buffer.concat(['!<arch>\n', ...parts].map((part) => Buffer.from(part)));
}
