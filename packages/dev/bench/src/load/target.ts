/** A system under test: a cluster, a server in this process, or a plain database. */
export interface Target {
  readonly name: string;
  /** Processes of the target, the leader first. */
  readonly pids: readonly number[];
  /** Sends write number `n`. Rejects when its result is unknown. */
  write(n: number): Promise<unknown>;
  /** Throws when the answer does not confirm the write. Separate from `write`, which saves a promise per write. */
  check?(answer: unknown): void;
  stop(): Promise<void>;
}

/** Key and value have 128 bytes together. The keys repeat. */
export const COMMAND_BYTES = 128;
const KEYS = 10_000;
const KEY_BYTES = 16;
const VALUE_BYTES = COMMAND_BYTES - KEY_BYTES;

export interface Write {
  readonly key: string;
  readonly value: Uint8Array;
}

const KEY_TEXTS = Array.from(
  { length: KEYS },
  (_, n) => `bench/${String(n).padStart(KEY_BYTES - 'bench/'.length, '0')}`,
);
const TEMPLATE = Buffer.alloc(VALUE_BYTES, 'v');

/**
 * Write number `n`. Its value is new: an equal value would change nothing, and a reused buffer would save the encoding.
 */
export function writeOf(n: number): Write {
  const value = Buffer.allocUnsafe(VALUE_BYTES);
  value.set(TEMPLATE);
  value.writeUInt32BE(n >>> 0, 0);
  return { key: KEY_TEXTS[n % KEYS]!, value };
}

/** Key and value in one buffer, for targets without keys. */
export function bytesOf(n: number): Uint8Array {
  const bytes = Buffer.allocUnsafe(COMMAND_BYTES);
  bytes.set(TEMPLATE, KEY_BYTES);
  bytes.write(KEY_TEXTS[n % KEYS]!, 'latin1');
  bytes.writeUInt32BE(n >>> 0, KEY_BYTES);
  return bytes;
}
