/** Bounds the memory of the streams of this process whose clients do not read. */
import { constants, type Http2Stream } from 'node:http2';
import { declareSize, systemClock, type Timer } from '@tribune/platform';

/** Adds bytes that wait for a client. Those of a message that several streams share count once. */
export type Count = (bytes: number, shared?: object) => void;

export interface SlowReader {
  /** It is reset to make room, because its status would have to wait behind the unread messages. */
  readonly stream: Pick<Http2Stream, 'close' | 'destroy'> | undefined;
  countUnread(count: Count): void;
  /** Is called once if the client has read nothing for a minute. */
  stalled?(): void;
}

const UNREAD_BYTES_MAX = declareSize({
  name: 'protocol.unreadBytes',
  default: 64 << 20,
  min: 4 << 20,
  changesResults: true,
});
/** Waits are counted in checks, so that a busy process does not blame its clients. */
const CHECK_MS = 250;
/** A client that reads has taken its message by then, also if it has thousands of streams. */
const SLOW_CHECKS = 1_000 / CHECK_MS;
const STALLED_CHECKS = 60_000 / CHECK_MS;

/** With the number of checks that each has waited, the longest first. */
const waiting = new Map<SlowReader, number>();
let timer: Timer | undefined;

/** Counts a stream as waiting for its client, until the returned function is called. */
export function awaitReader(reader: SlowReader): () => void {
  waiting.set(reader, 0);
  timer ??= systemClock.setTimer(CHECK_MS, check);
  return () => void waiting.delete(reader);
}

function check(): void {
  for (const [reader, checks] of waiting) {
    waiting.set(reader, checks + 1);
    if (checks === STALLED_CHECKS) reader.stalled?.();
  }
  makeRoom();
  timer = waiting.size > 0 ? systemClock.setTimer(CHECK_MS, check) : undefined;
}

/** Keeps the slow streams that have waited the shortest. Clients see the reset of the others as `RESOURCE_EXHAUSTED`. */
function makeRoom(): void {
  const counted = new Set<object>();
  let total = 0;
  const count: Count = (bytes, shared) => {
    if (!shared || !counted.has(shared)) total += bytes;
    if (shared) counted.add(shared);
  };
  for (const [reader, checks] of [...waiting].reverse()) {
    if (checks <= SLOW_CHECKS) continue;
    if (UNREAD_BYTES_MAX.isReachedBy(total)) reset(reader);
    else reader.countUnread(count);
  }
}

function reset(reader: SlowReader): void {
  waiting.delete(reader);
  reader.stream?.close(constants.NGHTTP2_ENHANCE_YOUR_CALM);
  reader.stream?.destroy();
}
