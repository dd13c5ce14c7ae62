import { printJson } from '@tribune/http-api/exact-json';
import type { HttpClient } from '../http-client';
import { valueOf, type KvPair } from '../kv-pair';
import { BaseLock, type Attempt } from './base-lock';
import type { LockOptions } from './base-lock';
import type { LockStore, Snapshot } from './lock-store';

/** Flags value that marks the keys of a semaphore (Consul's Go client, api/semaphore.go). */
const SEMAPHORE_FLAG = '16210313421097356768';
const NEVER = new AbortController().signal;

/** The shared record at `<prefix>/.lock`, changed by check-and-set. */
interface SemaphoreRecord {
  readonly limit: number;
  readonly holders: ReadonlySet<string>;
  readonly modifyIndex: number;
}

/** Up to `limit` holders: each has a contender key owned by its session, and its id on the record. */
export class Semaphore extends BaseLock {
  readonly setup: string;
  private readonly recordKey: string;

  constructor(
    client: HttpClient,
    store: LockStore,
    options: LockOptions,
    private readonly limit: number,
  ) {
    // With behavior `delete` the contender key goes with the session.
    // No lock delay protects a place, so a failed check must not end the session: only its TTL does.
    super(client, store, options, { Behavior: 'delete', NodeChecks: [] });
    this.recordKey = `${options.prefix}/.lock`;
    this.setup = `Setting up semaphore (limit ${limit}) at prefix: ${options.prefix}`;
  }

  protected async prepare(session: string): Promise<void> {
    if (!(await this.store.put(this.contenderKey(), { acquire: session, flags: SEMAPHORE_FLAG })))
      throw new Error('failed to make contender entry');
  }

  protected async read(index: string | undefined, waitMs: number, signal: AbortSignal): Promise<Snapshot> {
    return this.store.read(this.prefix(), { recurse: true, index, waitMs, signal }).catch((error: Error) => {
      throw new Error(`failed to read prefix: ${error.message}`, { cause: error });
    });
  }

  protected async attempt(session: string, { pairs }: Snapshot): Promise<Attempt> {
    const record = this.readRecord(pairs);
    if (record.limit !== this.limit)
      throw new Error(`semaphore limit conflict (lock: ${record.limit}, local: ${this.limit})`);
    if (record.holders.size >= record.limit) return 'wait';
    return (await this.write(record, [...record.holders, session])) ? 'held' : 'again';
  }

  /** Reads the record, without holders whose session has ended. */
  private readRecord(pairs: readonly KvPair[]): SemaphoreRecord {
    const pair = pairs.find((one) => one.Key === this.recordKey);
    if (!pair) return { limit: this.limit, holders: new Set(), modifyIndex: 0 };
    if (String(pair.Flags) !== SEMAPHORE_FLAG) throw new Error('Existing key does not match semaphore use');
    const { Limit, Holders } = decode(pair);
    const sessions = new Set(pairs.filter((one) => one !== pair).map((one) => one.Session ?? ''));
    const holders = new Set(Object.keys(Holders).filter((id) => sessions.has(id)));
    return { limit: Limit, holders, modifyIndex: pair.ModifyIndex };
  }

  private write(record: SemaphoreRecord, holders: readonly string[]): Promise<boolean> {
    const value = { Limit: record.limit, Holders: Object.fromEntries(holders.map((id) => [id, true])) };
    return this.store.put(this.recordKey, { cas: String(record.modifyIndex), flags: SEMAPHORE_FLAG }, printJson(value));
  }

  protected monitor(id: string, signal: AbortSignal): Promise<void> {
    const isHeld = (pairs: readonly KvPair[]): boolean => this.readRecord(pairs).holders.has(id);
    return this.store.untilLost(this.prefix(), isHeld, { recurse: true, retries: this.options.monitorRetries, signal });
  }

  protected async giveUp(session: string): Promise<void> {
    for (;;) {
      const { pairs } = await this.store.read(this.prefix(), { recurse: true, signal: NEVER });
      const record = this.readRecord(pairs);
      if (!record.holders.has(session)) break;
      if (
        await this.write(
          record,
          [...record.holders].filter((id) => id !== session),
        )
      )
        break;
    }
    await this.store.delete(this.contenderKey());
  }

  async cleanUp(): Promise<'removed' | 'inUse'> {
    const { pairs } = await this.store.read(this.prefix(), { recurse: true, signal: NEVER });
    const record = this.readRecord(pairs);
    if (record.modifyIndex === 0) return 'removed';
    if (record.holders.size > 0) return 'inUse';
    return (await this.store.delete(this.recordKey, { cas: String(record.modifyIndex) })) ? 'removed' : 'inUse';
  }

  private prefix(): string {
    return `${this.options.prefix}/`;
  }

  private contenderKey(): string {
    return `${this.options.prefix}/${this.session?.id ?? ''}`;
  }
}

interface RecordJson {
  readonly Limit: number;
  readonly Holders: Readonly<Record<string, boolean>>;
}

function decode(pair: KvPair): RecordJson {
  try {
    const { Limit, Holders } = JSON.parse(valueOf(pair).toString()) as RecordJson;
    return { Limit, Holders: Holders ?? {} };
  } catch (error) {
    throw new Error(`lock decoding failed: ${(error as Error).message}`);
  }
}
