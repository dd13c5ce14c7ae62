import type { Lack } from '@tribune/acl';
import {
  boundIndentedText,
  boundMemberNames,
  encodeJson,
  encodeString,
  endOfBody,
  MEMBER_NAMES_MAX,
  writeIndented,
  type JsonLayout,
} from '@tribune/http-api';
import { chain } from '@tribune/pipeline';
import { declareSize, noteBuffer, processMemory } from '@tribune/platform';
import { HttpError } from '@tribune/platform/http-error';
import type { WatchKey } from '@tribune/state-store';
import { REPLY_BYTES_MAX } from '../../wiring/options';
import type { QueryRun } from '../../core/queries/query-run';
import type { EncodedRuns } from './encoded-runs';
import { fitting, memoryUsedUp } from './room';

/** The result of a query before it is encoded. */
export type Content =
  | { readonly kind: 'json'; readonly value: unknown }
  /** A JSON array. Its rows are encoded one by one in time slices, so that the event loop is not blocked. */
  | {
      readonly kind: 'list';
      readonly rows: readonly unknown[];
      readonly encode: (row: never, isIndented: boolean) => string;
      /** A long list reuses these runs. `form` names what `encode` depends on besides its arguments. */
      readonly reuses?: {
        readonly runs: Pick<EncodedRuns<unknown>, 'split' | 'encoded' | 'list'>;
        readonly form: string;
      };
    }
  /** A JSON object with long lists, or `Map`s with texts as keys. Their rows are encoded as those of a `list`. */
  | { readonly kind: 'members'; readonly members: Readonly<Record<string, unknown>> }
  | { readonly kind: 'raw'; readonly bytes: Buffer; readonly headers: readonly string[] }
  | { readonly kind: 'notFound'; readonly sentence?: string }
  /** Rows that must still be filtered or sorted, which may take more than one time slice. */
  | { readonly kind: 'deferred'; readonly make: (run: QueryRun) => Content | Promise<Content> };

export interface Evaluated {
  readonly index: number;
  readonly watch: readonly WatchKey[];
  readonly content: Content;
  /** Besides those of the content: names and values alternate. */
  readonly headers?: readonly string[];
  /** Whether rows are missing that the token may not read; known when the content is encoded. */
  readonly isFiltered?: () => boolean;
  /** What the token lacks for the first of those rows; known at the same time. @default nothing is known */
  readonly lacks?: () => readonly Lack[];
}

export interface Encoded {
  readonly status: number;
  readonly headers: readonly string[];
  readonly body: string | Buffer;
}

const JSON_HEADERS: readonly string[] = ['Content-Type', 'application/json'];
const TEXT_HEADERS: readonly string[] = ['Content-Type', 'text/plain; charset=utf-8'];

export function encodeContent(content: Content, layout: JsonLayout, run: QueryRun): Encoded | Promise<Encoded> {
  switch (content.kind) {
    case 'json':
      return { status: 200, headers: JSON_HEADERS, body: encodeJson(fitting(content.value), layout) };
    case 'raw':
      return { status: 200, headers: content.headers, body: content.bytes };
    case 'notFound':
      return { status: 404, headers: content.sentence ? TEXT_HEADERS : [], body: content.sentence ?? '' };
    case 'list':
      return encodeList(content, layout, run);
    case 'members':
      return encodeMembers(content.members, layout, run);
    case 'deferred':
      return chain(content.make(run), (made) => encodeContent(made, layout, run));
  }
}

boundMemberNames(declareSize({ name: 'catalog-api.encodedMemberNames', default: MEMBER_NAMES_MAX, min: 64 }));

const tooLarge = (bytesMax: number): HttpError =>
  new HttpError(413, `The answer has more than ${bytesMax} bytes. Ask for less, such as a longer prefix.`);

boundIndentedText({ lengthMax: REPLY_BYTES_MAX, refusal: () => tooLarge(REPLY_BYTES_MAX) });

/** A shorter list is encoded within one time slice anyway. */
const REUSED_ROWS_MIN = declareSize({ name: 'catalog-api.reusedRows', default: 256, min: 2 });

const finish = (body: string | Buffer): Encoded => ({ status: 200, headers: JSON_HEADERS, body });

function encodeList(
  content: Content & { kind: 'list' },
  layout: JsonLayout,
  run: QueryRun,
): Encoded | Promise<Encoded> {
  const { rows } = content;
  if (rows.length === 0) return finish(`[]${endOfBody(layout)}`);
  const encode = content.encode as (row: unknown, isIndented: boolean) => string;
  const isIndented = layout !== 'compact';
  const frame: Frame = isIndented ? ['[\n    ', ',\n    ', `\n]${endOfBody(layout)}`] : ['[', ',', ']'];
  const textOf = (row: unknown): string => encode(row, isIndented);
  const { reuses } = content;
  if (!reuses || !REUSED_ROWS_MIN.isReachedBy(rows.length)) return chain(encodeRows(rows, textOf, frame, run), finish);
  const [open, between, close] = frame;
  const form = `${isIndented} ${reuses.form}`;
  const join = (): Buffer | Promise<Buffer> => {
    const body = new BodyText(run.resources.limits.replyBytesMax);
    const encoded = run.each(reuses.runs.split(rows), (part, at) => {
      body.add(at === 0 ? open : between);
      body.addBytes(reuses.runs.encoded(part, form, () => part.map(textOf).join(between)));
    });
    return chain(encoded, () => body.endAsBytes(close, run));
  };
  return chain(reuses.runs.list(rows, `${layout} ${reuses.form}`, join), finish);
}

function encodeMembers(
  members: Readonly<Record<string, unknown>>,
  layout: JsonLayout,
  run: QueryRun,
): Encoded | Promise<Encoded> {
  const isIndented = layout !== 'compact';
  const lineBreak = (depth: number): string => (isIndented ? `\n${'    '.repeat(depth)}` : '');
  const encode = (value: unknown, depth: number): string =>
    isIndented ? writeIndented(fitting(value), lineBreak(depth)) : encodeJson(fitting(value));
  const parts = Object.entries(members).flatMap(([name, value], at): readonly (() => string)[] => {
    const before = `${at === 0 ? '' : ','}${lineBreak(1)}${encodeString(name)}:${isIndented ? ' ' : ''}`;
    const isMap = value instanceof Map;
    const rows = isMap ? [...(value as Map<string, unknown>)] : Array.isArray(value) ? value : [];
    if (rows.length === 0) return [() => before + encode(isMap ? {} : value, 1)];
    const [open, close] = isMap ? '{}' : '[]';
    const textOf = isMap
      ? ([key, one]: [string, unknown]): string => `${encodeString(key)}:${isIndented ? ' ' : ''}${encode(one, 2)}`
      : (row: unknown): string => encode(row, 2);
    const parts = inParts(rows).map((part, place) => (): string => {
      const texts = part.map((row) => lineBreak(2) + textOf(row as never));
      return (place === 0 ? before + open : ',') + texts.join(',');
    });
    return [...parts, () => lineBreak(1) + close];
  });
  return chain(
    encodeRows(parts, (part) => part(), ['{', '', `${lineBreak(0)}}${endOfBody(layout)}`], run),
    finish,
  );
}

/** Rows that are encoded without a look at the clock. */
const PART_ROWS = declareSize({ name: 'catalog-api.partRows', default: 16, min: 2 });

const inParts = <T>(rows: readonly T[]): readonly (readonly T[])[] => PART_ROWS.batches(rows);

/** The text before the first row, between rows, and after the last. */
export type Frame = readonly [open: string, between: string, close: string];

/** Encodes one or more rows, as bytes if the text is long. Throws 413 if it exceeds the limit. */
export function encodeRows<T>(
  rows: readonly T[],
  encode: (row: T) => string,
  [open, between, close]: Frame,
  run: QueryRun,
): string | Buffer | Promise<string | Buffer> {
  const body = new BodyText(run.resources.limits.replyBytesMax);
  const encoded = run.each(rows, (row, at) => body.add((at === 0 ? open : between) + encode(row)));
  return chain(encoded, () => body.end(close, run));
}

/** Text is converted to bytes in pieces of this length. Characters. */
const PIECE_LENGTH = declareSize({ name: 'catalog-api.pieceLength', default: 262_144, min: 256 });

/** Collects a body up to a limit. */
class BodyText {
  private text = '';
  private readonly pieces: Buffer[] = [];
  private bytes = 0;

  constructor(private readonly bytesMax: number) {}

  add(text: string): void {
    this.text += text;
    if (PIECE_LENGTH.isReachedBy(this.text.length)) this.flush();
  }

  addBytes(piece: Buffer): void {
    this.flush();
    this.push(piece);
  }

  end(close: string, run: QueryRun): string | Buffer | Promise<Buffer> {
    return this.pieces.length === 0 && !PIECE_LENGTH.isReachedBy(this.text.length + close.length)
      ? this.text + close
      : this.endAsBytes(close, run);
  }

  endAsBytes(close: string, run: QueryRun): Buffer | Promise<Buffer> {
    this.text += close;
    this.flush();
    // In time slices: copying hundreds of megabytes takes a tenth of a second.
    const whole = Buffer.allocUnsafeSlow(this.bytes);
    noteBuffer(this.bytes);
    let at = 0;
    const copied = run.each(this.pieces, (piece) => void (at += piece.copy(whole, at)));
    return chain(copied, () => whole);
  }

  private flush(): void {
    this.push(Buffer.from(this.text));
    this.text = '';
  }

  private push(piece: Buffer): void {
    this.pieces.push(piece);
    this.bytes += piece.length;
    if (PIECE_LENGTH.isReachedBy(this.bytes) && processMemory.isExhausted) throw memoryUsedUp();
    if (this.bytes <= this.bytesMax) return;
    throw tooLarge(this.bytesMax);
  }
}
