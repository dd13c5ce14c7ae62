import { encodeJson, writeIndented } from '@tribune/http-api';
import { declareSize, processMemory } from '@tribune/platform';
import { fitting } from './room';

const TEXT_LENGTH_MAX = declareSize({ name: 'catalog-api.rememberedRowLength', default: 32_768, min: 256 });

interface Memo {
  readonly parts: readonly unknown[];
  readonly hasTenants: boolean;
  compact?: string;
  indented?: string;
}

/**
 * Caches the JSON of each row, so that after one change a list of thousands is not encoded again completely. Rows are
 * immutable: the same object has the same content.
 */
export class RowMemo<T> {
  private readonly memos = new WeakMap<object, Memo>();

  constructor(
    readonly toJson: (row: T, hasTenants: boolean) => object,
    /** The immutable rows that the JSON contains; the first one is the key of the cache. */
    private readonly partsOf: (row: T) => readonly [object, ...unknown[]],
  ) {}

  /** Returns the encoder of a `list`. */
  encoder(hasTenants: boolean): (row: T, isIndented: boolean) => string {
    return (row, isIndented) => this.encode(row, isIndented, hasTenants);
  }

  encode(row: T, isIndented: boolean, hasTenants: boolean): string {
    const parts = this.partsOf(row);
    const earlier = this.memos.get(parts[0]);
    const memo: Memo =
      earlier?.hasTenants === hasTenants && sameParts(earlier.parts, parts) ? earlier : { parts, hasTenants };
    const form = isIndented ? 'indented' : 'compact';
    const known = memo[form];
    if (known !== undefined) return known;
    this.memos.delete(parts[0]);
    const json = fitting(this.toJson(row, hasTenants));
    const text = isIndented ? writeIndented(json, '\n    ') : encodeJson(json);
    // The text and the other parts stay as long as the first, so reads alone could use up the memory that the last write has left.
    if (TEXT_LENGTH_MAX.isExceededBy(text.length) || processMemory.isFull) return text;
    // V8 keeps a concatenated string as a tree of five times its size, until something reads its characters.
    Buffer.byteLength(text);
    memo[form] = text;
    this.memos.set(parts[0], memo);
    return text;
  }
}

function sameParts(a: readonly unknown[], b: readonly unknown[]): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}
