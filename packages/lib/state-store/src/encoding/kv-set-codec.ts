/**
 * The most frequent kind of `set`, alone or as all that a transaction does: a short ASCII key, a value below 64 KiB, no flags. The
 * bytes are those of the general codec, which needs three times as long and creates a dozen objects for each operation. Each function
 * returns undefined for all other commands, also for malformed ones.
 */
import { latin1Slice } from '@tribune/platform';
import { decodedName } from '@tribune/tenancy';
import { ownedSlice } from './owned-value';
import { ENCODING_VERSION } from './packer';
import type { KvOperation, TxnOperation } from '../commands/command';

type KvSet = KvOperation & { readonly verb: 'set' };

/** The bytes around the key and the value of an operation. */
interface Layout {
  readonly beforeKey: Uint8Array;
  readonly beforeValue: Uint8Array;
  readonly end: Uint8Array;
}

const SHORT_TEXT = 0xa0;
const TEXT_8 = 0xd9;
const BYTES_8 = 0xc4;
const BYTES_16 = 0xc5;
const SHORT_LIST = 0x90;
const LIST_16 = 0xdc;
const ZERO_64 = [0xd3, 0, 0, 0, 0, 0, 0, 0, 0];
const mapOf = (members: number): number[] => [0xde, 0, members];
const texts = (...all: string[]): number[] => all.flatMap((text) => [SHORT_TEXT | text.length, ...Buffer.from(text)]);

/** A list of five, of which the first two are "KV" and "set" (see `encodeCommand`). */
const ALONE: Layout = {
  beforeKey: Uint8Array.of(ENCODING_VERSION, SHORT_LIST | 5, 0, 0),
  beforeValue: Uint8Array.of(),
  end: Uint8Array.from(ZERO_64),
};
/** A list of "other" and the command as a map, up to its list of operations. */
const TXN = Uint8Array.of(ENCODING_VERSION, SHORT_LIST | 2, 1, ...mapOf(2), ...texts('type', 'txn', 'operations'));
const IN_TXN: Layout = {
  beforeKey: Uint8Array.of(
    ...mapOf(2),
    ...texts('kind', 'kv', 'operation'),
    ...mapOf(4),
    ...texts('verb', 'set', 'key'),
  ),
  beforeValue: Uint8Array.from(texts('value')),
  end: Uint8Array.of(...texts('flags'), ...ZERO_64),
};

const KEY_BYTES_MAX = 255;
const LENGTH_MAX = 65_535;
const NO_FLAGS = 0n;
/** In place of a position: the bytes or the operation are of another kind. */
const OTHER = -1;

export function readKvSet(bytes: Uint8Array): KvSet | undefined {
  const reader = new SetReader(bytes);
  const operation = reader.set(ALONE);
  return reader.isAtEnd ? operation : undefined;
}

export function readKvSets(bytes: Uint8Array): readonly TxnOperation[] | undefined {
  const reader = new SetReader(bytes);
  const count = reader.takes(TXN) ? reader.listLength() : OTHER;
  if (count === OTHER) return undefined;
  const operations: TxnOperation[] = [];
  while (operations.length < count) {
    const operation = reader.set(IN_TXN);
    if (!operation) return undefined;
    operations.push({ kind: 'kv', operation });
  }
  return reader.isAtEnd ? operations : undefined;
}

class SetReader {
  private at = 0;

  constructor(private readonly bytes: Uint8Array) {}

  get isAtEnd(): boolean {
    return this.at === this.bytes.length;
  }

  takes(expected: Uint8Array): boolean {
    const { bytes, at } = this;
    for (let i = 0; i < expected.length; i++) if (bytes[at + i] !== expected[i]) return false;
    this.at += expected.length;
    return true;
  }

  listLength(): number {
    const head = this.byte();
    if ((head & 0xf0) === SHORT_LIST) return head & 0x0f;
    return head === LIST_16 ? this.byte() * 256 + this.byte() : OTHER;
  }

  set({ beforeKey, beforeValue, end }: Layout): KvSet | undefined {
    const key = this.takes(beforeKey) ? this.key() : undefined;
    const length = key !== undefined && this.takes(beforeValue) ? this.valueLength() : OTHER;
    if (length === OTHER) return undefined;
    const from = this.at;
    this.at += length;
    if (!this.takes(end)) return undefined;
    return { verb: 'set', key: decodedName(key!), value: ownedSlice(this.bytes, from, from + length), flags: NO_FLAGS };
  }

  private key(): string | undefined {
    const { bytes } = this;
    const head = this.byte();
    const isShort = (head & 0xe0) === SHORT_TEXT;
    if (!isShort && head !== TEXT_8) return undefined;
    const length = isShort ? head & 0x1f : this.byte();
    const from = this.at;
    const to = (this.at += length);
    if (to > bytes.length) return undefined;
    for (let at = from; at < to; at++) if (bytes[at]! > 0x7f) return undefined;
    return latin1Slice.call(bytes, from, to);
  }

  private valueLength(): number {
    const head = this.byte();
    if (head === BYTES_8) return this.byte();
    return head === BYTES_16 ? this.byte() * 256 + this.byte() : OTHER;
  }

  /** Behind the end it is 0, and whatever is expected next is missing. */
  private byte(): number {
    return this.bytes[this.at++] ?? 0;
  }
}

export function writeKvSet(operation: KvSet): Uint8Array | undefined {
  if (!isPlain(operation)) return undefined;
  const bytes = Buffer.allocUnsafe(sizeOf(operation, ALONE));
  return writeSet(bytes, 0, operation, ALONE) === OTHER ? undefined : bytes;
}

export function writeKvSets(operations: readonly TxnOperation[]): Uint8Array | undefined {
  if (!Array.isArray(operations) || operations.length > LENGTH_MAX || !operations.every(isPlainInTxn)) return undefined;
  const { length } = operations;
  const head = Uint8Array.of(...TXN, ...(length < 16 ? [SHORT_LIST | length] : [LIST_16, length >>> 8, length & 0xff]));
  const bytes = Buffer.allocUnsafe(operations.reduce((sum, one) => sum + sizeOf(one.operation, IN_TXN), head.length));
  let at = copy(head, bytes, 0);
  for (const { operation } of operations) if ((at = writeSet(bytes, at, operation, IN_TXN)) === OTHER) return undefined;
  return bytes;
}

const isPlainInTxn = (one: TxnOperation): one is { readonly kind: 'kv'; readonly operation: KvSet } =>
  one?.kind === 'kv' && one.operation?.verb === 'set' && isPlain(one.operation);

const isPlain = ({ key, value, flags }: KvSet): boolean =>
  flags === NO_FLAGS &&
  typeof key === 'string' &&
  key.length <= KEY_BYTES_MAX &&
  value instanceof Uint8Array &&
  value.length <= LENGTH_MAX;

function sizeOf({ key, value }: KvSet, { beforeKey, beforeValue, end }: Layout): number {
  const heads = (key.length < 32 ? 1 : 2) + (value.length < 256 ? 2 : 3);
  return beforeKey.length + beforeValue.length + end.length + heads + key.length + value.length;
}

/** Returns the position behind it. */
function writeSet(bytes: Uint8Array, from: number, { key, value }: KvSet, layout: Layout): number {
  let at = copy(layout.beforeKey, bytes, from);
  if (key.length >= 32) bytes[at++] = TEXT_8;
  bytes[at++] = key.length < 32 ? SHORT_TEXT | key.length : key.length;
  for (let i = 0; i < key.length; i++) {
    const unit = key.charCodeAt(i);
    if (unit > 0x7f) return OTHER;
    bytes[at++] = unit;
  }
  at = copy(layout.beforeValue, bytes, at);
  bytes[at++] = value.length < 256 ? BYTES_8 : BYTES_16;
  if (value.length >= 256) bytes[at++] = value.length >>> 8;
  bytes[at++] = value.length & 0xff;
  bytes.set(value, at);
  return copy(layout.end, bytes, at + value.length);
}

/** For a few bytes, a loop is faster than `set`. */
function copy(part: Uint8Array, bytes: Uint8Array, at: number): number {
  for (let i = 0; i < part.length; i++) bytes[at + i] = part[i]!;
  return at + part.length;
}
