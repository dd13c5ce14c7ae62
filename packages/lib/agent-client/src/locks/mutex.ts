import { sleep } from '@tribune/platform';
import type { HttpClient } from '../http-client';
import type { KvPair } from '../kv-pair';
import { BaseLock, type Attempt } from './base-lock';
import type { LockOptions } from './base-lock';
import type { LockStore, Snapshot } from './lock-store';

/** Flags value that marks a key as a lock (Consul's Go client, api/lock.go). */
const LOCK_FLAG = '3304740253564472344';
/** The end of a lock delay wakes no blocking read, so Consul's client tries again after this time. */
const DELAY_RETRY_MS = 5_000;

/** One holder at a time: the session that owns `<prefix>/.lock`. */
export class Mutex extends BaseLock {
  readonly setup: string;
  private readonly key: string;

  constructor(client: HttpClient, store: LockStore, options: LockOptions) {
    super(client, store, options, { Behavior: 'release' });
    this.key = options.key ?? (options.prefix === '' ? '.lock' : `${options.prefix}/.lock`);
    this.setup = `Setting up lock at path: ${this.key}`;
  }

  protected async prepare(): Promise<void> {
    return undefined;
  }

  protected async read(index: string | undefined, waitMs: number, signal: AbortSignal): Promise<Snapshot> {
    return this.store.read(this.key, { index, waitMs, signal }).catch((error: Error) => {
      throw new Error(`failed to read lock: ${error.message}`, { cause: error });
    });
  }

  protected async attempt(session: string, seen: Snapshot, waitMs: number, signal: AbortSignal): Promise<Attempt> {
    const holder = this.holderOf(seen.pairs);
    if (holder !== '') return holder === session ? 'held' : 'wait';
    if (await this.store.put(this.key, { acquire: session, flags: LOCK_FLAG })) return 'held';
    const after = await this.tryRead(undefined, waitMs, signal);
    const isDelayed = after && this.holderOf(after.pairs) === '';
    if (isDelayed) await sleep(this.store.clock, Math.min(DELAY_RETRY_MS, waitMs), signal);
    return 'again';
  }

  private holderOf([pair]: readonly KvPair[]): string {
    if (pair && String(pair.Flags) !== LOCK_FLAG) throw new Error('Existing key does not match lock use');
    return pair?.Session ?? '';
  }

  protected monitor(id: string, signal: AbortSignal): Promise<void> {
    const isHeld = ([pair]: readonly KvPair[]): boolean => pair?.Session === id;
    return this.store.untilLost(this.key, isHeld, { recurse: false, retries: this.options.monitorRetries, signal });
  }

  protected async giveUp(session: string): Promise<void> {
    await this.store.put(this.key, { release: session, flags: LOCK_FLAG });
  }

  async cleanUp(): Promise<'removed' | 'inUse'> {
    const { pairs } = await this.store.read(this.key, { signal: new AbortController().signal });
    const [pair] = pairs;
    if (!pair) return 'removed';
    if (this.holderOf(pairs) !== '') return 'inUse';
    return (await this.store.delete(this.key, { cas: String(pair.ModifyIndex) })) ? 'removed' : 'inUse';
  }
}
