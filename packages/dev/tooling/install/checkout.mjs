// The files of this directory need no installed package, because the first command of a checkout uses them.
import { readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = resolve(dirname(fileURLToPath(import.meta.url)), '../../../..');

/** @type {{ packageManager: string }} */
export const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

/** Node and pnpm are unpacked here, outside `node_modules`, which pnpm may empty. */
export const TOOLS = join(root, '.node');

export const IS_WINDOWS = process.platform === 'win32';

/** @type {(message: string) => never} */
export function stop(message) {
  console.error(message);
  process.exit(1);
}
