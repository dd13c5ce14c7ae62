/** Turns the bytes of a user's file into text. A byte that is not UTF-8 is an error, unless it stands in a comment. */
import { isUtf8 } from 'node:buffer';
import { readFileSync } from 'node:fs';
import { fileErrorText } from '@tribune/platform/file-error';
import { HclError, placeOf } from './hcl-error';
import { tokensOf } from './tokens';

/** The decoder puts this in the place of such a byte. */
const REPLACEMENT = '\uFFFD';
const HASH_COMMENT = /(?<=^|\s)#.*/gm;

/** For formats without comments. */
export const exactText = (bytes: Uint8Array): string => textOf(bytes, (text) => text.indexOf(REPLACEMENT));

/** For formats whose comments begin with `#`. */
export const commentedText = (bytes: Uint8Array): string =>
  textOf(bytes, (text) => text.replace(HASH_COMMENT, (comment) => ' '.repeat(comment.length)).indexOf(REPLACEMENT));

/** For HCL, and for JSON in its place. */
export const hclText = (bytes: Uint8Array): string => textOf(bytes, garbledTokenIn);

/** Its errors name the file. */
export function readTextFile(path: string, decode: (bytes: Uint8Array) => string = exactText): string {
  try {
    return decode(readFileSync(path));
  } catch (cause) {
    throw new Error(fileErrorText('open', path, cause), { cause });
  }
}

/** @param garbledIn returns the offset of the first replacement outside the comments, or -1 */
function textOf(bytes: Uint8Array, garbledIn: (text: string) => number): string {
  const text = new TextDecoder().decode(bytes);
  const at = isUtf8(bytes) ? -1 : garbledIn(text);
  if (at < 0) return text;
  const { line, column } = placeOf(text, at);
  throw new Error(`line ${line}, column ${column}: the text is not UTF-8; save the file as UTF-8`);
}

function garbledTokenIn(text: string): number {
  try {
    const token = tokensOf(text).find((one) => one.text.includes(REPLACEMENT));
    return token ? text.indexOf(REPLACEMENT, token.at) : -1;
  } catch (error) {
    if (error instanceof HclError) return text.indexOf(REPLACEMENT);
    throw error;
  }
}
