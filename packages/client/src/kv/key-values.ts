import { TribuneError } from '../errors';
import { Backoff } from '../transport/backoff';
import { follow, mapped } from '../transport/follow';
import { retried } from '../transport/retry';
import type { Listing, Transport } from '../transport/transport';
import { bytesOf, type Entry, type Value } from './entry';
import { type Operation, resultsOf } from './transaction';

export interface SetOptions {
  readonly flags?: bigint;
  /** Writes only if this is the entry's `modifyIndex`; 0: only if there is no entry. */
  readonly cas?: number;
  /** Also locks the key for this session, unless another has it. */
  readonly session?: string;
}

export interface DeleteOptions {
  /** Deletes only if this is the entry's `modifyIndex`. */
  readonly cas?: number;
  /** Deletes all keys that begin with this one. */
  readonly recurse?: boolean;
}

interface Cancellable {
  readonly signal?: AbortSignal;
}

export interface ListOptions extends Cancellable {
  /** Fails with `FORBIDDEN` unless the token may read every key below the prefix. Default: those that it may not read are omitted. */
  readonly whole?: boolean;
}

const UPDATES_MAX = 100;
const LONGEST_PAUSE_MS = 1_000;

export class KeyValues {
  constructor(private readonly transport: Transport) {}

  get(key: string, { signal }: Cancellable = {}): Promise<Entry | undefined> {
    return this.read(() => this.transport.kv.get(key, signal), signal);
  }

  /** False if a condition of the options does not hold. */
  set(key: string, value: Value, options: SetOptions = {}): Promise<boolean> {
    return this.write(() => this.transport.kv.set(key, bytesOf(value), options));
  }

  /**
   * Writes what `next` makes of the entry; `undefined` leaves it as it is. If somebody else changes the entry meanwhile, `next` is
   * called again. The flags stay.
   */
  async update(key: string, next: (entry: Entry | undefined) => Value | undefined): Promise<void> {
    const backoff = new Backoff(LONGEST_PAUSE_MS);
    for (let count = 0; count < UPDATES_MAX; count++) {
      const entry = await this.get(key);
      const value = next(entry);
      if (value === undefined) return;
      if (await this.set(key, value, { flags: entry?.flags, cas: entry?.modifyIndex ?? 0 })) return;
      await backoff.pause();
    }
    throw new TribuneError(
      'CONFLICT',
      `${key} was changed by others ${UPDATES_MAX} times in a row, or this client reads its canary value`,
    );
  }

  /** False if the condition does not hold. */
  delete(key: string, options: DeleteOptions = {}): Promise<boolean> {
    return this.write(() => this.transport.kv.delete(key, options));
  }

  async list(prefix: string, { signal, whole }: ListOptions = {}): Promise<Entry[]> {
    const entries = entriesOf(await this.read(() => this.transport.kv.list(prefix, signal), signal), prefix, whole);
    if (whole && entries.length === 0) await this.requireAccess(prefix, signal);
    return entries;
  }

  keys(prefix: string, { signal }: Cancellable = {}): Promise<string[]> {
    return this.read(() => this.transport.kv.keys(prefix, signal), signal);
  }

  /** All entries below the prefix, now and after each change, until the signal is aborted. Lost connections only delay it. */
  watch(prefix: string, { signal, whole }: ListOptions = {}): AsyncIterable<Entry[]> {
    const { settings, kv } = this.transport;
    const open = mapped(kv.watch(prefix, signal), (listing) => entriesOf(listing, prefix, whole));
    return follow(settings, open, signal);
  }

  /** All operations or none: if one fails, an error with the code `CONFLICT` says why. Written entries come without a value. */
  async transaction(operations: readonly Operation[], { signal }: Cancellable = {}): Promise<Entry[]> {
    return resultsOf(await this.write(() => this.transport.kv.transact(operations, signal), signal));
  }

  /** Consul does not tell the anonymous token of hidden keys, but it refuses a single one. No key has the empty name. */
  private async requireAccess(prefix: string, signal: AbortSignal | undefined): Promise<void> {
    await this.get(prefix || '_', { signal }).catch((error: unknown) => {
      throw error instanceof TribuneError && error.code === 'FORBIDDEN' ? partlyHidden(prefix) : error;
    });
  }

  private read<T>(attempt: () => Promise<T>, signal: AbortSignal | undefined): Promise<T> {
    return retried(this.transport.settings, attempt, { isRepeatable: true, signal });
  }

  private write<T>(attempt: () => Promise<T>, signal?: AbortSignal): Promise<T> {
    return retried(this.transport.settings, attempt, { signal });
  }
}

function entriesOf({ rows, isFiltered, missingPermission }: Listing<Entry>, prefix: string, whole = false): Entry[] {
  if (!whole || !(isFiltered || missingPermission)) return rows;
  throw partlyHidden(prefix);
}

function partlyHidden(prefix: string): TribuneError {
  const rule = `key_prefix "${prefix}" { policy = "read" }, and no rule that denies a part of it`;
  return new TribuneError('FORBIDDEN', `The token may not read all keys below "${prefix}": it needs ${rule}`);
}
