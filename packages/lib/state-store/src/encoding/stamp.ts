import { ownedBuffer, Slabs } from '@tribune/platform';
import type { Author, Stamp } from '@tribune/protocol';
import { EncodingError } from './packer';

/**
 * A stamp stands in front of a command in the log. Entries of earlier versions, and those written while a server of an
 * earlier version is in the cluster, have none.
 *
 *   0  version u8 = 2    never the first byte of a command, see `ENCODING_VERSION`
 *   1  length u16        of the rest of the stamp
 *   3  time u48          milliseconds since the Unix epoch
 *   9  author, message   texts: length u16, UTF-8. Later versions can append fields
 */
const STAMP_VERSION = 2;
const HEAD_BYTES = 3;
const TIME_BYTES = 6;
const AUTHOR_AT = HEAD_BYTES + TIME_BYTES;
const AUTHOR_TEXTS = 4;
const TIME_MAX = 2 ** 48 - 1;
/** Longer texts are cut, such as the description of a token. */
const TEXT_BYTES_MAX = 1024;
const NO_TEXT = Buffer.alloc(2);

/** Many commands have the same author, so each is encoded once, with an empty message behind it. */
const encodedAuthors = new WeakMap<Author, Uint8Array>();

/** The leader caches thousands of entries and drops them in order. In Node's pool, each could keep a pool of its own in memory. */
const entries = new Slabs(32_768, 4_096);

/** The entry for the log: the command with its stamp. Pass the same `author` object again for further commands. */
export function stampCommand(command: Uint8Array, { timeMs, author, message }: Stamp): Uint8Array {
  const by = encodedAuthors.get(author) ?? encodeAuthor(author);
  const texts = message === '' ? by : Buffer.concat([by.subarray(0, -NO_TEXT.length), encodeText(message)]);
  const length = TIME_BYTES + texts.length;
  const entry = entries.allocateBuffer(HEAD_BYTES + length + command.length);
  entry[0] = STAMP_VERSION;
  entry[1] = length >>> 8;
  entry[2] = length;
  writeTime(entry, Math.min(Math.max(Math.trunc(timeMs), 0), TIME_MAX));
  entry.set(texts, AUTHOR_AT);
  entry.set(command, HEAD_BYTES + length);
  return entry;
}

/** In a third of the time of `writeUIntBE`. */
function writeTime(entry: Uint8Array, timeMs: number): void {
  const high = Math.floor(timeMs / 2 ** 32);
  entry[3] = high >>> 8;
  entry[4] = high;
  entry[5] = timeMs / 2 ** 24;
  entry[6] = timeMs / 2 ** 16;
  entry[7] = timeMs / 2 ** 8;
  entry[8] = timeMs;
}

/** The length of the stamp in front of a command; 0 if it has none. */
export function stampLength(entry: Uint8Array): number {
  if (entry[0] !== STAMP_VERSION) return 0;
  const length = HEAD_BYTES + entry[1]! * 256 + entry[2]!;
  if (!(length <= entry.length)) throw damaged();
  return length;
}

/** The time of a stamp, without reading the rest. */
export function stampTimeMs(stamp: Uint8Array): number {
  let timeMs = 0;
  for (let at = HEAD_BYTES; at < AUTHOR_AT; at++) timeMs = timeMs * 256 + stamp[at]!;
  return timeMs;
}

/** Most stamps have the author of the one before, whose texts take longer to decode than to compare. */
let lastAuthor = { bytes: new Uint8Array(0), author: { accessor: '', description: '', node: '', address: '' } };

/** Reads a stamp that `StateMachine.apply` has returned. Equal authors are often the same object. */
export function decodeStamp(bytes: Uint8Array): Stamp {
  const view = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  if (stampLength(view) < AUTHOR_AT) throw damaged();
  let messageAt = AUTHOR_AT;
  for (let text = 0; text < AUTHOR_TEXTS; text++) messageAt = textEnd(view, messageAt);
  const end = textEnd(view, messageAt);
  const message = end === messageAt + 2 ? '' : view.toString('utf8', messageAt + 2, end);
  return { timeMs: stampTimeMs(view), author: authorIn(view, messageAt), message };
}

/** Where the text that begins at `at` ends. */
function textEnd(view: Uint8Array, at: number): number {
  const end = at + 2 + view[at]! * 256 + view[at + 1]!;
  if (!(end <= view.length)) throw damaged();
  return end;
}

function authorIn(view: Buffer, end: number): Author {
  if (isLastAuthor(view, end)) return lastAuthor.author;
  let at = AUTHOR_AT;
  const text = (): string => {
    const from = at + 2;
    at = textEnd(view, at);
    return view.toString('utf8', from, at);
  };
  const author = { accessor: text(), description: text(), node: text(), address: text() };
  lastAuthor = { bytes: Uint8Array.prototype.slice.call(view, AUTHOR_AT, end), author };
  return author;
}

function isLastAuthor(view: Uint8Array, end: number): boolean {
  const { bytes } = lastAuthor;
  if (bytes.length !== end - AUTHOR_AT) return false;
  for (let i = 0; i < bytes.length; i++) if (bytes[i] !== view[AUTHOR_AT + i]) return false;
  return true;
}

function encodeAuthor(author: Author): Uint8Array {
  const { accessor, description, node, address } = author;
  const bytes = ownedBuffer(Buffer.concat([...[accessor, description, node, address].map(encodeText), NO_TEXT]));
  encodedAuthors.set(author, bytes);
  return bytes;
}

function encodeText(text: string): Uint8Array {
  const bytes = Buffer.from(text);
  let length = Math.min(bytes.length, TEXT_BYTES_MAX);
  // Not in the middle of a character.
  while (length < bytes.length && (bytes[length]! & 0xc0) === 0x80) length--;
  const head = Buffer.allocUnsafe(2);
  head.writeUInt16BE(length);
  return Buffer.concat([head, bytes.subarray(0, length)]);
}

const damaged = (): EncodingError => new EncodingError({ code: 'STATE_ENCODING' }, 'a stamp is damaged');
