import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { extname, join, posix } from 'node:path';

/** A file of the web UI as it is sent. */
export interface SiteFile {
  readonly bytes: Buffer;
  readonly type: string;
  /** `br` or `gzip`: compressed when the UI was built. */
  readonly encoding?: string;
  readonly tag: string;
}

const TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.gif': 'image/gif',
  '.html': 'text/html; charset=utf-8',
  '.ico': 'image/x-icon',
  '.jpg': 'image/jpeg',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.map': 'application/json',
  '.mjs': 'text/javascript; charset=utf-8',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain; charset=utf-8',
  '.wasm': 'application/wasm',
  '.webp': 'image/webp',
  '.woff': 'font/woff',
  '.woff2': 'font/woff2',
};

/** Best first, with the ending of the compressed file. */
const ENCODINGS = [
  ['br', '.br'],
  ['gzip', '.gz'],
] as const;

export const typeOf = (path: string): string => TYPES[extname(path).toLowerCase()] ?? 'application/octet-stream';

/** For `ETag`. */
export const tagOf = (bytes: Buffer | string): string =>
  `"${createHash('sha256').update(bytes).digest('base64url').slice(0, 22)}"`;

/** The file in `folder`, compressed if the client accepts it; undefined if there is none. `..` does not leave the folder. */
export async function readSiteFile(folder: string, path: string, accepted = ''): Promise<SiteFile | undefined> {
  // Windows also separates by backslashes.
  const full = join(folder, posix.normalize(`/${path.replaceAll('\\', '/')}`));
  const offers = accepted.split(/[\s,;]+/);
  const wanted = ENCODINGS.filter(([name]) => offers.includes(name));
  for (const [encoding, ending] of [...wanted, [undefined, ''] as const]) {
    const bytes = await readFile(`${full}${ending}`).catch(() => undefined);
    if (bytes) return { bytes, type: typeOf(full), tag: tagOf(bytes), ...(encoding && { encoding }) };
  }
  return undefined;
}
