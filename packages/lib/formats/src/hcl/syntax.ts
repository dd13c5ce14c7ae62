import { failAt, type HclError } from './hcl-error';
import { jsonTokensOf } from './json-tokens';
import { tokensOf, type Token } from './tokens';

/** `key = value`, `key { … }` or `key "label" { … }`. */
export interface HclItem {
  /** The key and its labels: at least one. */
  readonly keys: readonly HclKey[];
  /** With `=`, as opposed to a block. */
  readonly isAssigned: boolean;
  readonly value: HclNode;
}

export interface HclKey {
  readonly text: string;
  /** Offset in the text. */
  readonly at: number;
}

export type HclNode =
  | { readonly kind: 'literal'; readonly at: number; readonly value: string | number | boolean }
  | { readonly kind: 'list'; readonly at: number; readonly elements: readonly HclNode[] }
  | { readonly kind: 'object'; readonly at: number; readonly items: readonly HclItem[] };

/** Deeper texts are refused, so that no text can exhaust the stack. */
export const HCL_DEPTH_MAX = 100;

/** The items of HCL 1 as written, in order and with repetitions. Throws HclError. */
export function hclItems(text: string): readonly HclItem[] {
  return parseItems(new Reader(text, tokensOf(text), false), 'end');
}

/** The same for JSON, whose root must be an object. A comma may stand before a closing bracket, as in hashicorp/hcl. */
export function jsonItems(text: string): readonly HclItem[] {
  const reader = new Reader(text, jsonTokensOf(text), true);
  if (!reader.takes('{')) throw reader.fail('"{"');
  const items = parseItems(reader, '}');
  if (reader.token.kind !== 'end') throw reader.fail('the end of the text');
  return items;
}

class Reader {
  private index = 0;
  private depth = 0;

  constructor(
    private readonly source: string,
    private readonly tokens: readonly Token[],
    readonly isJson: boolean,
  ) {}

  get token(): Token {
    return this.tokens[this.index]!;
  }

  next(): Token {
    const token = this.token;
    if (token.kind !== 'end') this.index += 1;
    return token;
  }

  takes(mark: string): boolean {
    if (!this.isAt(mark)) return false;
    this.index += 1;
    return true;
  }

  isAt(mark: string): boolean {
    return this.token.kind === 'punctuation' && this.token.text === mark;
  }

  get isAtKey(): boolean {
    const { kind } = this.token;
    return this.isJson ? kind === 'string' : kind !== 'punctuation' && kind !== 'end';
  }

  nested<Node>(parse: () => Node): Node {
    if (this.depth === HCL_DEPTH_MAX) {
      throw failAt(this.source, this.token.at, `nested deeper than ${HCL_DEPTH_MAX} levels`);
    }
    this.depth += 1;
    const node = parse();
    this.depth -= 1;
    return node;
  }

  fail(expected: string): HclError {
    const { kind, text, at } = this.token;
    return failAt(this.source, at, `expected ${expected}, found ${kind === 'end' ? text : JSON.stringify(text)}`);
  }
}

function parseItems(reader: Reader, end: 'end' | '}'): readonly HclItem[] {
  const items: HclItem[] = [];
  for (;;) {
    if (end === '}' ? reader.takes('}') : reader.token.kind === 'end') return items;
    items.push(parseItem(reader));
    if (!reader.takes(',') && reader.isJson && !reader.isAt('}')) throw reader.fail('"," or "}"');
  }
}

function parseItem(reader: Reader): HclItem {
  const keys = parseKeys(reader);
  const isAssigned = keys.length === 1 && reader.takes('=');
  if (!isAssigned && (reader.isJson || !reader.isAt('{'))) throw reader.fail(reader.isJson ? '":"' : '"=" or "{"');
  return { keys, isAssigned, value: parseValue(reader) };
}

function parseKeys(reader: Reader): readonly HclKey[] {
  const keys: HclKey[] = [];
  while (reader.isAtKey && (keys.length === 0 || !reader.isJson)) keys.push(reader.next());
  if (keys.length === 0) throw reader.fail('a key');
  return keys;
}

function parseValue(reader: Reader): HclNode {
  const { kind, text, at } = reader.token;
  if (reader.takes('{')) return { kind: 'object', at, items: reader.nested(() => parseItems(reader, '}')) };
  if (reader.takes('[')) return { kind: 'list', at, elements: reader.nested(() => parseElements(reader)) };
  if (kind !== 'string' && kind !== 'number' && kind !== 'bool') throw reader.fail('a value');
  reader.next();
  if (kind === 'string') return { kind: 'literal', at, value: text };
  return { kind: 'literal', at, value: kind === 'bool' ? text === 'true' : numberOf(text) };
}

function parseElements(reader: Reader): readonly HclNode[] {
  const elements: HclNode[] = [];
  while (!reader.takes(']')) {
    elements.push(parseValue(reader));
    if (!reader.takes(',') && !reader.isAt(']')) throw reader.fail('"," or "]"');
  }
  return elements;
}

/** `0x1f` and, as in Go, a leading zero for octal. */
function numberOf(text: string): number {
  const octal = /^(-?)0([0-7]+)$/.exec(text);
  if (octal) return Number.parseInt(octal[2]!, 8) * (octal[1] ? -1 : 1);
  return text.startsWith('-0x') || text.startsWith('-0X') ? -Number(text.slice(1)) : Number(text);
}
