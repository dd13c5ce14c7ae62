import { enforce, toWrite } from '@tribune/acl';
import { answeredHere, Forward, TO_SERVER } from '@tribune/pipeline';
import { sleep, type Clock } from '@tribune/platform';
import {
  ApiError,
  callerLeft,
  isAwaited,
  type KvTxnOp,
  type KvTxnOutcome,
  type LockRequest,
  type Revisioned,
  type Sender,
  type Topic,
} from '@tribune/protocol';
import { kvGet, session, type ReadTables, type View } from '@tribune/state-store';
import { DEFAULT_TENANT, isSameTenant, localName, type StoredName, type Tenant } from '@tribune/tenancy';
import type { PublicKv } from './kv';
import type { PublicState } from './public-state';

/** `tribune lock` and Consul's client libraries mark a lock with these flags, and refuse a key that has others. */
const LOCK_FLAGS = 0x2ddccbc058a50c18n;
/** The end of a lock delay wakes no watch. */
const DELAY_POLL_MS = 250;
/** A transaction fails with these errors if the state has changed since it was read. */
const OVERTAKEN = /^(failed index check|failed to check index|invalid session)|(exists|due to lock delay)$/;

export interface LockParts {
  readonly state: PublicState;
  readonly kv: PublicKv;
  readonly view: View;
  readonly clock: Clock;
  readonly served: Sender['call'];
}

/** Why the session cannot take the lock now. */
type Obstacle = 'ended' | 'notALock' | 'held' | 'delayed';

export const sessionEnded = (id: string): ApiError =>
  new ApiError({ code: 'NOT_FOUND' }, `The session ${JSON.stringify(id.slice(0, 64))} does not exist, or has ended`);

/**
 * Takes and frees one lock with the ordinary operations on keys. Only the state machine decides who holds it.
 *
 * Each write requires that the key is as it was at a time when the client still waited for the call. A copy of a request that
 * arrives late therefore cannot undo what the client has done since.
 */
export class KeyLock {
  private readonly topics: readonly Topic[];
  private left: AbortController | undefined;

  constructor(
    private readonly key: StoredName,
    private readonly holder: { readonly id: string; readonly tenant: Tenant },
    private readonly parts: LockParts,
  ) {
    this.topics = [{ kind: 'kvPrefix', prefix: key }, { kind: 'sessions' }];
  }

  /** Resolves with the fencing token, or with undefined if the client does not wait or has left. */
  async acquire({ value, noWait }: LockRequest): Promise<number | undefined> {
    const { kv, view, served } = this.parts;
    kv.checkStored(this.key, value);
    // The transaction checks what was read, so a free lock needs no fence. Every other outcome is decided after one.
    let found = await this.read(true).catch(() => undefined);
    if (typeof found !== 'number' || view.tables.kv.get(this.key)?.session) found = await this.read(false);
    for (; !served?.cancelled; found = await this.read(false)) {
      if (found === 'ended') throw sessionEnded(this.holder.id);
      if (found === 'notALock')
        throw refused(`The key ${JSON.stringify(localName(this.key))} exists and is not a lock`);
      if (typeof found === 'number') {
        await this.requireCaller();
        const fencingToken = await this.take(found, value);
        if (fencingToken !== undefined) return fencingToken;
      } else if (noWait || !(await this.wait())) break;
    }
    return undefined;
  }

  /** A client agent has no sessions, so it only takes a lock that is free, and leaves everything else to a server. */
  async acquireAtAgent({ value }: LockRequest): Promise<number | Forward> {
    const { kv } = this.parts;
    const known = await kv.get(this.key, { consistency: 'stale' }).catch(() => TO_SERVER);
    const current = known instanceof Forward || known.value?.session ? await kv.get(this.key) : known;
    if (current instanceof Forward) return TO_SERVER;
    const { value: entry } = current;
    await this.requireCaller();
    const isFree = !entry || (entry.session === '' && entry.flags === LOCK_FLAGS);
    const fencingToken = isFree ? await this.take(entry?.modifyIndex ?? 0, value) : undefined;
    return fencingToken ?? TO_SERVER;
  }

  /** Resolves with whether the session has held the lock. Without a fencing token, it ends the present acquisition. */
  async release(fencingToken: number): Promise<boolean | Forward> {
    const [key, session] = [this.key, this.holder.id];
    for (let isStale = true; ; isStale = false) {
      const index = fencingToken || (await this.presentIndex(isStale));
      if (index instanceof Forward) return TO_SERVER;
      const outcome = await this.write([
        { verb: 'check-session', key, session },
        { verb: 'check-index', key, index },
        { verb: 'unlock', key, value: new Uint8Array(0), flags: LOCK_FLAGS, session },
      ]);
      if (outcome.committed) return true;
      const { what, opIndex } = outcome.errors[0]!;
      if (opIndex > 1 || isDenial(what)) throw failureOf(what);
      if (opIndex === 0) return false;
      if (fencingToken > 0)
        throw refused(`The session holds the lock under another fencing token than ${fencingToken}`);
    }
  }

  /** The transaction checks the index, so a stale one costs only a second attempt. */
  private async presentIndex(isStale: boolean): Promise<number | Forward> {
    const found = await this.parts.kv.get(this.key, isStale ? { consistency: 'stale' } : {});
    if (found instanceof Forward) return found;
    const { value: entry } = found;
    if (isStale && entry?.session !== this.holder.id) return this.presentIndex(false);
    await this.requireCaller();
    return entry?.modifyIndex ?? 0;
  }

  private write(operations: readonly KvTxnOp[]): Promise<KvTxnOutcome> {
    return answeredHere<KvTxnOutcome>(this.parts.kv.txn(operations));
  }

  private async requireCaller(): Promise<void> {
    if (!(await isAwaited(this.parts.served))) throw callerLeft();
  }

  private async read(isStale: boolean): Promise<Obstacle | number> {
    const read = this.parts.state.readAll(
      this.topics,
      (tables, grant) => {
        enforce(grant, toWrite.key(this.key));
        return this.inspect(tables);
      },
      isStale,
    );
    return (await answeredHere<Revisioned<Obstacle | number>>(read)).value;
  }

  /** Returns the key's modify index if the session can take it, which is 0 for a missing key. */
  private inspect({ kv, sessions, lockDelays }: ReadTables): Obstacle | number {
    const [entry, own] = [kv.get(this.key), sessions.get(this.holder.id)];
    if (!own || !isSameTenant(own.tenant ?? DEFAULT_TENANT, this.holder.tenant)) return 'ended';
    if (entry?.session && entry.session !== own.id) return 'held';
    if (entry && entry.flags !== LOCK_FLAGS) return 'notALock';
    return lockDelays.get(this.key) ? 'delayed' : (entry?.modifyIndex ?? 0);
  }

  private async take(index: number, value: Uint8Array): Promise<number | undefined> {
    const { key, holder } = this;
    const unchanged: KvTxnOp = index === 0 ? { verb: 'check-not-exists', key } : { verb: 'check-index', key, index };
    const lock: KvTxnOp = { verb: 'lock', key, value, flags: LOCK_FLAGS, session: holder.id };
    // A write that changes nothing keeps the key's index, which an earlier `Unlock` that is still under way may name.
    const isHeld = this.parts.view.tables.kv.get(key)?.session === holder.id;
    const outcome = await this.write([unchanged, ...(isHeld ? [{ ...lock, flags: 0n }] : []), lock]);
    if (outcome.committed) return outcome.results.at(-1)?.modifyIndex ?? outcome.revision;
    const { what } = outcome.errors[0]!;
    if (isDenial(what) || !OVERTAKEN.test(what)) throw failureOf(what);
    return undefined;
  }

  /** Waits while the lock is held or delayed. Resolves with whether the client is still there. */
  private async wait(): Promise<boolean> {
    const { state, view, served } = this.parts;
    await state.wait(toWrite.key(this.key), this.leaving(), async (signal) =>
      view.withTopics(this.topics, () => this.untilFree(signal)),
    );
    return !served?.cancelled;
  }

  private leaving(): AbortSignal {
    if (!this.left) {
      const left = (this.left = new AbortController());
      this.parts.served?.once('cancelled', () => left.abort());
    }
    return this.left.signal;
  }

  private async untilFree(signal: AbortSignal): Promise<void> {
    const { view, clock } = this.parts;
    while (!signal.aborted) {
      const found = this.inspect(view.tables);
      if (found === 'delayed') await sleep(clock, DELAY_POLL_MS, signal);
      else if (found === 'held') await this.nextChange(signal);
      else return;
    }
  }

  private nextChange(signal: AbortSignal): Promise<void> {
    const { view } = this.parts;
    const watched = [...kvGet(view.tables, this.key).watch, ...session(view.tables, this.holder.id).watch];
    return new Promise((resolve) => {
      const wake = (): void => {
        unpark();
        signal.removeEventListener('abort', wake);
        resolve();
      };
      const unpark = view.park(watched, wake);
      signal.addEventListener('abort', wake);
    });
  }
}

const refused = (reason: string): ApiError => new ApiError({ code: 'FAILED_PRECONDITION' }, reason);

const isDenial = (what: string): boolean => what.startsWith('Permission denied');

const failureOf = (what: string): ApiError =>
  isDenial(what) ? new ApiError({ code: 'PERMISSION_DENIED' }, what) : refused(what);
