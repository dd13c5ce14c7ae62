import { ownedPart } from '../memory/owned-bytes';

/**
 * The query string, parsed like Go's `url.ParseQuery`: `&` is the separator, `+` is a space, keys can be repeated or have no
 * value. An invalid escape or a semicolon makes the whole query invalid.
 */
export class Query {
  static readonly EMPTY = new Query([]);

  /** Keys and values alternate. */
  private constructor(private readonly pairs: readonly string[]) {}

  /** Undefined if the text is invalid. */
  static parse(raw: string): Query | undefined {
    if (raw === '') return Query.EMPTY;
    if (raw.includes(';')) return undefined;
    const pairs: string[] = [];
    // `split` takes longer than all the rest, because V8 leaves it to its runtime.
    for (let start = 0, end = 0; start < raw.length; start = end + 1) {
      end = raw.indexOf('&', start);
      if (end < 0) end = raw.length;
      if (end === start) continue;
      const part = ownedPart(raw.slice(start, end), raw);
      const at = part.indexOf('=');
      const key = unescape(at < 0 ? part : part.slice(0, at));
      const value = at < 0 ? '' : unescape(part.slice(at + 1));
      if (key === undefined || value === undefined) return undefined;
      pairs.push(key, value);
    }
    return new Query(pairs);
  }

  get size(): number {
    return this.pairs.length / 2;
  }

  has(key: string): boolean {
    const { pairs } = this;
    for (let i = 0; i < pairs.length; i += 2) if (pairs[i] === key) return true;
    return false;
  }

  /** The first value, or '' when the key is absent (as Go's `Get`). */
  get(key: string): string {
    const { pairs } = this;
    for (let i = 0; i < pairs.length; i += 2) if (pairs[i] === key) return pairs[i + 1]!;
    return '';
  }

  /** Leaves out a switch whose value says no. Consul takes its mere presence for true. */
  withoutIfOff(key: string): Query {
    return /^(0|f|false|n|no|off)$/i.test(this.get(key)) ? this.without(new Set([key])) : this;
  }

  all(key: string): string[] {
    const values: string[] = [];
    for (let i = 0; i < this.pairs.length; i += 2) if (this.pairs[i] === key) values.push(this.pairs[i + 1]!);
    return values;
  }

  without(keys: ReadonlySet<string>): Query {
    return new Query([...this].filter(([key]) => !keys.has(key)).flat());
  }

  /** Names and values. */
  *[Symbol.iterator](): IterableIterator<readonly [string, string]> {
    for (let i = 0; i < this.pairs.length; i += 2) yield [this.pairs[i]!, this.pairs[i + 1]!];
  }

  /** The parameters except `without`, as a key for the requested content. */
  canonical(without: ReadonlySet<string>): string {
    let line = '';
    for (let i = 0; i < this.pairs.length; i += 2) {
      const [key, value] = [this.pairs[i]!, this.pairs[i + 1]!];
      if (!without.has(key)) line += `${key.length}:${key}${value.length}:${value}`;
    }
    return line;
  }
}

function unescape(text: string): string | undefined {
  const spaced = text.includes('+') ? text.replaceAll('+', ' ') : text;
  if (!spaced.includes('%')) return spaced;
  return percentDecode(spaced)?.text;
}

const BROKEN_ESCAPE = /%(?![0-9A-Fa-f]{2})/;

/** Decodes once. Undefined for an invalid escape. `valid` is false if the bytes are not UTF-8; they are then replaced. */
export function percentDecode(text: string): { readonly text: string; readonly valid: boolean } | undefined {
  if (!text.includes('%')) return { text, valid: true };
  try {
    return { text: decodeURIComponent(text), valid: true };
  } catch {
    if (BROKEN_ESCAPE.test(text)) return undefined;
    const bytes = text.replace(/%([0-9A-Fa-f]{2})|[^\x00-\x7f]+/g, (match, hex: string | undefined) =>
      hex === undefined ? Buffer.from(match).toString('latin1') : String.fromCharCode(parseInt(hex, 16)),
    );
    return { text: Buffer.from(bytes, 'latin1').toString('utf8'), valid: false };
  }
}
