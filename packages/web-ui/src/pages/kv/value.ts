import type { CodeLanguage } from '../../parts/editor/code-language';

/** How a value is shown and edited. `binary`: as hexadecimal digits. */
export type Format = CodeLanguage | 'binary';

export const FORMATS: Readonly<Record<Format, string>> = {
  json: 'JSON',
  yaml: 'YAML',
  hcl: 'HCL',
  toml: 'TOML',
  text: 'Text',
  binary: 'Binary',
};

/** `Value` of an entry is null if it is empty. */
export const bytesOf = (base64: string | null | undefined): Uint8Array =>
  Uint8Array.from(atob(base64 ?? ''), (character) => character.charCodeAt(0));

/** A function takes a limited number of arguments. */
const PART = 8_192;

export function base64Of(bytes: Uint8Array): string {
  let text = '';
  for (let at = 0; at < bytes.length; at += PART) text += String.fromCharCode(...bytes.subarray(at, at + PART));
  return btoa(text);
}

const strict = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
/** Characters that no text has. Tab and the ends of lines are fine. */
const CONTROL = /[\0-\x08\x0e-\x1a\x1c-\x1f]/;

/** Undefined if the bytes are no text. */
export function textOf(bytes: Uint8Array): string | undefined {
  try {
    const text = strict.decode(bytes);
    return CONTROL.test(text) ? undefined : text;
  } catch {
    return undefined;
  }
}

const ROW_BYTES = 16;

/** `48 65 6c …`, sixteen bytes a line. */
export function hexOf(bytes: Uint8Array): string {
  const lines: string[] = [];
  for (let at = 0; at < bytes.length; at += ROW_BYTES)
    lines.push(Array.from(bytes.subarray(at, at + ROW_BYTES), (byte) => byte.toString(16).padStart(2, '0')).join(' '));
  return lines.join('\n');
}

/** Undefined if the text has anything but pairs of digits. */
export function bytesOfHex(text: string): Uint8Array | undefined {
  const digits = text.replace(/\s+/g, '');
  if (!/^([0-9a-f]{2})*$/i.test(digits)) return undefined;
  return Uint8Array.from({ length: digits.length / 2 }, (_, at) => parseInt(digits.slice(at * 2, at * 2 + 2), 16));
}

/** What the editor shows. */
export const shownAs = (bytes: Uint8Array, format: Format): string =>
  format === 'binary' ? hexOf(bytes) : new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes);

/** Undefined if the text is not what the format demands: nothing can be saved. */
export const bytesIn = (text: string, format: Format): Uint8Array | undefined =>
  format === 'binary' ? bytesOfHex(text) : new TextEncoder().encode(text);

const ENDINGS: Readonly<Record<string, Format>> = {
  json: 'json',
  yaml: 'yaml',
  yml: 'yaml',
  hcl: 'hcl',
  tf: 'hcl',
  nomad: 'hcl',
  toml: 'toml',
};

/** By the ending of the key, otherwise by the content. */
export function formatOf(key: string, bytes: Uint8Array): Format {
  const text = textOf(bytes);
  if (text === undefined) return 'binary';
  const known = ENDINGS[/\.(\w+)$/.exec(key)?.[1]?.toLowerCase() ?? ''];
  if (known) return known;
  if (/^\s*[[{]/.test(text) && problemIn(text, 'json') === undefined) return 'json';
  const first = /^(?!\s*(#|$)).*/m.exec(text)?.[0] ?? '';
  if (/^\[[\w.-]+\]\s*$/.test(first)) return 'toml';
  if (/^\w+(\s+"[^"]*")*\s*\{/.test(first)) return 'hcl';
  return /^[\w.-]+:(\s|$)/.test(first) || first === '---' ? 'yaml' : 'text';
}

/** What is wrong with a text, where that can be told for certain. */
export function problemIn(text: string, format: Format): string | undefined {
  if (format === 'binary')
    return bytesOfHex(text) ? undefined : 'Not hexadecimal: expected pairs of the digits 0 to 9 and a to f';
  if (format !== 'json' || text === '') return undefined;
  try {
    JSON.parse(text);
    return undefined;
  } catch (error) {
    return `Not valid JSON: ${(error as Error).message}`;
  }
}
