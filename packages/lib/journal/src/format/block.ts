/**
 * A block lists changes in their order, some hundred of them: what was changed, and by whom. The rows are in the records. Its head
 * has the times of the first and the last change, so that a time is found without reading the lines.
 */
import { JOURNAL_KINDS, type JournalKind } from '@tribune/protocol';
import { ByteReader, ByteWriter } from './bytes';
import type { Entity } from './keys';
import { startOf, type Place } from './place';

const VERSION = 1;
const KIND_NUMBERS = new Map(JOURNAL_KINDS.map((kind, number) => [kind, number]));

/** One change in a block. */
export interface Line extends Place {
  readonly entity: Entity;
  readonly kind: JournalKind;
  /** Bytes of the record and its key. */
  readonly size: number;
  /** The searchable text of its author. */
  readonly author: string;
  readonly services: readonly string[];
}

export interface BlockHead {
  readonly firstMs: number;
  readonly lastMs: number;
  /** Of the last change. */
  readonly last: Place;
}

/** Collects the lines of one block. */
export class BlockWriter {
  private readonly lines = new ByteWriter();
  private readonly authors = new Map<string, number>();
  private firstMs = 0;
  private lastMs = 0;
  private last = startOf(0);
  count = 0;

  add(line: Line, timeMs: number): void {
    const { lines, authors } = this;
    if (this.count++ === 0) this.firstMs = timeMs;
    this.lastMs = timeMs;
    let author = authors.get(line.author);
    if (author === undefined) authors.set(line.author, (author = authors.size));
    lines.number(line.revision - this.last.revision);
    this.last = line;
    lines.number(line.position);
    lines.number(KIND_NUMBERS.get(line.kind)!);
    lines.number(line.size);
    lines.number(author);
    lines.text(line.entity);
    lines.number(line.services.length);
    for (const service of line.services) lines.text(service);
  }

  /** Returns a block with only these of its lines. Its head stays, because searches by time have to pass the same places. */
  static withLines(block: Buffer, lines: readonly Line[]): Buffer {
    const [writer, target] = [new BlockWriter(), new ByteWriter()];
    for (const line of lines) writer.add(line, 0);
    Object.assign(writer, headOf(block));
    writer.finish(target);
    return target.bytes;
  }

  /** Then it is empty again. */
  finish(target: ByteWriter): void {
    target.number(VERSION);
    target.number(this.firstMs);
    target.number(this.lastMs);
    target.number(this.last.revision);
    target.number(this.last.position);
    target.number(this.authors.size);
    for (const author of this.authors.keys()) target.text(author);
    target.number(this.count);
    target.raw(this.lines.bytes);
    this.lines.clear();
    this.authors.clear();
    this.last = startOf(0);
    this.count = 0;
  }
}

export function headOf(block: Buffer): BlockHead {
  const reader = new ByteReader(block);
  reader.number();
  return readHead(reader);
}

const readHead = (reader: ByteReader): BlockHead => ({
  firstMs: reader.number(),
  lastMs: reader.number(),
  last: { revision: reader.number(), position: reader.number() },
});

/** Nothing if it is of a newer version. `isWanted` sees the authors first: most blocks have few. */
export function linesOf(block: Buffer, isWanted: (author: string) => boolean = () => true): readonly Line[] {
  const reader = new ByteReader(block);
  if (reader.number() !== VERSION) return [];
  readHead(reader);
  const authors = Array.from({ length: reader.number() }, () => reader.text());
  const wanted = authors.map(isWanted);
  if (!wanted.includes(true)) return [];
  const lines: Line[] = [];
  let revision = 0;
  for (let left = reader.number(); left > 0; left--) {
    revision += reader.number();
    const position = reader.number();
    const kind = JOURNAL_KINDS[reader.number()]!;
    const size = reader.number();
    const author = reader.number();
    const entity = reader.text();
    const services = namesIn(reader);
    if (wanted[author]) lines.push({ revision, position, kind, size, author: authors[author]!, entity, services });
  }
  return lines;
}

const NONE: readonly string[] = [];

function namesIn(reader: ByteReader): readonly string[] {
  const count = reader.number();
  return count === 0 ? NONE : Array.from({ length: count }, () => reader.text());
}
