// Builds the web UI into a folder, with a compressed copy of each file that gains by it.
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, extname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';

const home = join(dirname(fileURLToPath(import.meta.url)), '..');
const COMPRESSED = ['.js', '.css', '.svg', '.txt'];

export async function buildUi(folder) {
  // Imported here, because they need the installed packages.
  const [{ build }, { buildManual }] = await Promise.all([import('vite'), import('./manual.mjs')]);
  const outDir = resolve(folder);
  await build({
    configFile: join(home, 'vite.config.mjs'),
    root: join(home, 'src'),
    logLevel: 'warn',
    build: { outDir },
  });
  await buildManual(join(outDir, 'manual'));
  const names = await readdir(outDir, { recursive: true });
  await Promise.all(
    names.filter((name) => COMPRESSED.includes(extname(name))).map((name) => compress(join(outDir, name))),
  );
}

async function compress(file) {
  const content = await readFile(file);
  const params = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_SIZE_HINT]: content.length };
  const [gz, br] = await Promise.all([
    promisify(gzip)(content, { level: 9 }),
    promisify(brotliCompress)(content, { params }),
  ]);
  await Promise.all([writeFile(`${file}.gz`, gz), writeFile(`${file}.br`, br)]);
}

if (resolve(process.argv[1] ?? '') === fileURLToPath(import.meta.url))
  await buildUi(process.argv[2] ?? join(home, 'dist'));
