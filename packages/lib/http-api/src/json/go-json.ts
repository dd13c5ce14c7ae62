/**
 * Writes JSON as Go's `encoding/json` does, byte for byte: HTML characters escaped, 64-bit integers in full, keys in the
 * order given (the `*.json.ts` files give struct order; {@link sortedMap} gives a Go map's order).
 */
export function encodeJson(value: unknown, layout: JsonLayout = 'compact'): string {
  return layout === 'compact' ? writeCompact(value) : writeIndented(value, '\n') + endOfBody(layout);
}

/** An agent in development mode indents all answers. `?pretty` does too, and ends the body with a line feed. */
export type JsonLayout = 'compact' | 'indented' | 'pretty';

export const endOfBody = (layout: JsonLayout): string => (layout === 'pretty' ? '\n' : '');

/** Returns a body that is a Go map, from values that are encoded already: for the first level, if the layout is indented. */
export function joinMap(texts: ReadonlyMap<string, string>, layout: JsonLayout): string {
  const lineBreak = layout === 'compact' ? '' : '\n';
  return writeMap([...texts.keys()], (key) => texts.get(key)!, lineBreak) + endOfBody(layout);
}

/** Writes the members in the order of a Go map. Without a `lineBreak`, the result is compact. */
function writeMap(keys: string[], textOf: (key: string) => string, lineBreak: string): string {
  if (keys.length === 0) return '{}';
  const [inner, colon] = lineBreak === '' ? ['', ':'] : [`${lineBreak}    `, ': '];
  let out = '';
  for (const key of keys.sort(compareUtf8))
    out = extended(out, `${out === '' ? '' : ','}${inner}${encodeString(key)}${colon}${textOf(key)}`);
  return `{${out}${lineBreak}}`;
}

function writeCompact(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(writeCompact).join(',')}]`;
  if (!isRecord(value)) return writeScalar(value);
  if (value instanceof ReorderedMap) return writeMap(Object.keys(value), (key) => writeCompact(value[key]), '');
  let out = '';
  for (const key in value) {
    const member = value[key];
    if (member !== undefined) out += (out === '' ? '{' : ',') + nameOf(key) + writeCompact(member);
  }
  return out === '' ? '{}' : `${out}}`;
}

/** Nearly all names of members are those of the API's records, again and again. */
const names = new Map<string, string>();
const NAME_LENGTH_MAX = 64;
export const MEMBER_NAMES_MAX = 4_096;
let namesMax = { isReachedBy: (count: number): boolean => count >= MEMBER_NAMES_MAX };

/** This package does not depend on `platform`, so an agent declares the size of the cache, and passes it here. */
export function boundMemberNames(size: typeof namesMax): void {
  namesMax = size;
}

function nameOf(key: string): string {
  const known = names.get(key);
  if (known !== undefined) return known;
  const name = `${encodeString(key)}:`;
  if (namesMax.isReachedBy(names.size)) names.clear();
  if (key.length <= NAME_LENGTH_MAX) names.set(key, name);
  return name;
}

/** Indentation can make a deeply nested value a thousand times as long as it was stored. */
export interface TextLimit {
  readonly lengthMax: number;
  readonly refusal: () => Error;
}

let textLimit: TextLimit | undefined;

/** An agent passes its limit for responses here. */
export function boundIndentedText(limit: TextLimit): void {
  textLimit = limit;
}

/** V8 copies the parts only when the text is read, so a refused one has taken little memory. */
function extended(text: string, more: string): string {
  if (textLimit && text.length + more.length > textLimit.lengthMax) throw textLimit.refusal();
  return text + more;
}

/** `lineBreak` is a line feed and the indentation of the line it starts: four spaces a level. */
export function writeIndented(value: unknown, lineBreak: string): string {
  const inner = `${lineBreak}    `;
  if (Array.isArray(value)) {
    if (value.length === 0) return '[]';
    let items = '';
    for (const item of value)
      items = extended(items, `${items === '' ? '' : ','}${inner}${writeIndented(item, inner)}`);
    return `[${items}${lineBreak}]`;
  }
  if (!isRecord(value)) return writeScalar(value);
  if (value instanceof ReorderedMap)
    return writeMap(Object.keys(value), (key) => writeIndented(value[key], inner), lineBreak);
  let out = '';
  for (const key in value) {
    const member = value[key];
    if (member !== undefined)
      out = extended(out, `${out === '' ? '' : ','}${inner}${encodeString(key)}: ${writeIndented(member, inner)}`);
  }
  return out === '' ? '{}' : `{${out}${lineBreak}}`;
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}

function writeScalar(value: unknown): string {
  switch (typeof value) {
    case 'string':
      return encodeString(value);
    case 'number':
      return Number.isFinite(value) ? encodeNumber(value) : 'null';
    case 'bigint':
    case 'boolean':
      return String(value);
    default:
      return 'null';
  }
}

/** Go writes an exponent below 1e-6 and from 1e21 on, with at least two digits below zero (`1e-07` is `1e-7` there too). */
function encodeNumber(value: number): string {
  return Object.is(value, -0) ? '-0' : String(value);
}

const NEEDS_ESCAPE = /["\\<>&\u0000-\u001f\u2028\u2029\ud800-\udfff]/;
const ESCAPED = /["\\<>&\u0000-\u001f\u2028\u2029]|[\ud800-\udbff][\udc00-\udfff]|[\ud800-\udfff]/g;
const SHORT: Record<string, string> = { '"': '\\"', '\\': '\\\\', '\n': '\\n', '\r': '\\r', '\t': '\\t' };

export function encodeString(text: string): string {
  return NEEDS_ESCAPE.test(text) ? `"${text.replace(ESCAPED, escapeOne)}"` : `"${text}"`;
}

function escapeOne(char: string): string {
  if (char.length === 2) return char;
  const code = char.charCodeAt(0);
  if (code >= 0xd800 && code <= 0xdfff) return '\\ufffd';
  return SHORT[char] ?? `\\u${code.toString(16).padStart(4, '0')}`;
}

/**
 * A map with keys that look like array indexes. JavaScript lists those first, by their number, whatever the order in which
 * they were added; Go has `10` before `9`.
 */
class ReorderedMap {
  readonly [key: string]: unknown;
}

const INDEX_KEY = /^\d+$/;

/** A Go map prints its keys sorted by their bytes. `null` stays null. */
export function sortedMap<T>(map: Readonly<Record<string, T>> | null): Record<string, T> | null {
  if (map === null) return null;
  const keys = Object.keys(map);
  if (isInOrder(keys)) return map as Record<string, T>;
  const sorted = Object.fromEntries(keys.sort(compareUtf8).map((key) => [key, map[key]!]));
  if (keys.some((key) => INDEX_KEY.test(key))) Object.setPrototypeOf(sorted, ReorderedMap.prototype);
  return sorted;
}

/** Most maps are, as they were read from a sorted one. */
function isInOrder(keys: readonly string[]): boolean {
  for (let at = 1; at < keys.length; at++) if (compareUtf8(keys[at - 1]!, keys[at]!) > 0) return false;
  return true;
}

/** Orders text by its UTF-8 bytes, as Go does; UTF-16 order differs above U+FFFF. */
export function compareUtf8(a: string, b: string): number {
  const length = Math.min(a.length, b.length);
  for (let i = 0; i < length; i++) {
    const x = a.charCodeAt(i);
    const y = b.charCodeAt(i);
    if (x !== y) return rank(x) - rank(y);
  }
  return a.length - b.length;
}

const rank = (unit: number): number => (unit >= 0xd800 && unit <= 0xdfff ? unit + 0x10000 : unit);
