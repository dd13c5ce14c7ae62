import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Flips a byte in the middle of the largest log file of LevelDB. */
export function flipByte(folder: string): void {
  const used = levelFiles(folder).map((path) => ({ path, length: usedLength(path) }));
  const { path, length } = used.sort((a, b) => b.length - a.length)[0]!;
  flip(path, Math.floor(length / 2));
}

/** Log files end with space that is not in use yet: zeros. */
function usedLength(path: string): number {
  const bytes = readFileSync(path);
  return bytes.findLastIndex((byte) => byte !== 0) + 1;
}

/** Flips the first byte of every `text` in the log. Throws when there is none. */
export function flipText(folder: string, text: string): void {
  const hit = levelFiles(folder).filter((path) => {
    const at = readFileSync(path).indexOf(text);
    if (at >= 0) flip(path, at);
    return at >= 0;
  });
  if (hit.length === 0) throw new Error(`${text} is not in ${folder}`);
}

function flip(path: string, at: number): void {
  const bytes = readFileSync(path);
  bytes[at]! ^= 0x10;
  writeFileSync(path, bytes);
}

function levelFiles(folder: string): string[] {
  const names = readdirSync(folder).filter((name) => /\.(log|ldb)$/.test(name));
  return names.map((name) => join(folder, name));
}
