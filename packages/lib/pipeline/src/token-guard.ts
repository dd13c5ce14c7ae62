import { enforce, type Grant } from '@tribune/acl';
import type { Permit } from '@tribune/replica';
import type { StoredName } from '@tribune/tenancy';
import type { Caller } from './caller';
import type { GrantedWaits } from './granted-waits';
import type { ReadAccess } from './query';

/** What the outputs of a wait or stream depend on. Filtered ones are only valid for the permissions that they were made with. */
export interface GuardedAccess extends Pick<ReadAccess, 'requires' | 'isFiltered'> {
  /** The prefixes of the keys that are read. A change of their canary values also ends the guard. */
  readonly keys?: readonly StoredName[];
}

declare const GUARDED: unique symbol;
/** Only a {@link TokenGuard} produces such a stream. */
export type Guarded<Item> = AsyncGenerator<Item> & { readonly [GUARDED]: true };

/** Opens the source of a stream, which must end when `signal` aborts. */
type Source<Item> = (signal: AbortSignal) => AsyncIterable<Item>;

/** Decides before each output of a wait or stream whether its token may still receive it. Once it has ended, it stays so. */
export class TokenGuard {
  hasEnded = false;
  /** The error that a new request with the token would get, if that has ended the guard. */
  refusal: Error | undefined;
  /** A client agent without servers gets no current grant. It asks again at the next poll, and not for every line of a log. */
  private isProvisional = false;
  private resolving: Promise<boolean> | undefined;
  private ended: (() => void) | undefined;
  private forget: (() => void) | undefined;

  constructor(
    private readonly waits: GrantedWaits,
    readonly caller: Caller,
    public grant: Grant,
    private readonly access: GuardedAccess,
    private readonly permit?: Permit,
  ) {}

  /** Throws unless the caller has this access now. */
  static async admit(waits: GrantedWaits, caller: Caller, access: GuardedAccess): Promise<TokenGuard> {
    const grant = await caller.grant();
    if (access.requires) enforce(grant, access.requires);
    return new TokenGuard(waits, caller, grant, access);
  }

  /** Admits the caller again, for a stream that continues with other permissions. */
  successor(): Promise<TokenGuard> {
    return TokenGuard.admit(this.waits, this.caller, this.access);
  }

  get keys(): readonly StoredName[] | undefined {
    return this.access.keys;
  }

  /** Returns whether an output may be sent now. It never throws, and is a promise only if the token must be fetched. */
  allowsOutput(): boolean | Promise<boolean> {
    this.waits.notifyIfOutdated(this);
    if (this.hasEnded) return false;
    if (this.grant.isCurrent || this.isProvisional) return true;
    // The rows leave the replica with their permit.
    return this.permit ? this.end() : (this.resolving ?? this.resolveAgain());
  }

  /** The same without relying on a provisional grant. */
  recheck(): boolean | Promise<boolean> {
    this.isProvisional = false;
    return this.allowsOutput();
  }

  outdated(hasOtherValues: boolean): void {
    if (hasOtherValues) this.end();
    else void this.recheck();
  }

  /** Calls `ended` when the guard ends, also while there is no output, until {@link release}. */
  watch(ended: () => void): void {
    this.ended = ended;
    this.forget ??= this.permit ? this.permit.hold(() => this.end()) : this.waits.addPolled(this);
  }

  release(): void {
    this.forget?.();
    this.forget = undefined;
    this.ended = undefined;
  }

  /** Passes on the items of an endless source, and ends with the guard or with `signal`. */
  stream<Item>(signal: AbortSignal, open: Source<Item>): Guarded<Item> {
    return this.checked(signal, open, false) as Guarded<Item>;
  }

  /** The same for a file. It throws if the guard ends, so that nobody takes a part for the whole. */
  download<Item>(signal: AbortSignal, chunks: AsyncIterable<Item>): Guarded<Item> {
    return this.checked(signal, () => chunks, true) as Guarded<Item>;
  }

  private async *checked<Item>(signal: AbortSignal, open: Source<Item>, isFile: boolean): AsyncGenerator<Item> {
    const ended = new AbortController();
    this.watch(() => ended.abort());
    try {
      for await (const item of open(AbortSignal.any([signal, ended.signal]))) {
        const isAllowed = this.allowsOutput();
        if (isAllowed === true || (await isAllowed)) yield item;
        else if (isFile) throw this.refusal ?? new Error('the permissions of the token have changed');
        else return;
      }
    } catch (error) {
      // A source that uses the token itself can notice the revocation before the guard does.
      if (isFile || (await this.recheck())) throw error;
    } finally {
      this.release();
    }
  }

  private resolveAgain(): boolean | Promise<boolean> {
    try {
      this.caller.renew();
      const grant = this.caller.grant();
      if (!(grant instanceof Promise)) return this.adopt(grant);
      return (this.resolving = grant
        .finally(() => (this.resolving = undefined))
        .then((fetched) => this.adopt(fetched))
        .catch((error: Error) => this.end(error)));
    } catch (error) {
      return this.end(error as Error);
    }
  }

  /** A grant also becomes outdated when a cache evicts it, so equal permissions end nothing. */
  private adopt(grant: Grant): boolean {
    const { requires, isFiltered } = this.access;
    if (requires) enforce(grant, requires);
    if (isFiltered && !readsTheSame(grant, this.grant)) return this.end();
    this.grant = grant;
    this.isProvisional = !grant.isCurrent;
    return !this.hasEnded;
  }

  private end(refusal?: Error): false {
    if (this.hasEnded) return false;
    this.hasEnded = true;
    this.refusal = refusal;
    this.ended?.();
    return false;
  }
}

const readsTheSame = (a: Grant, b: Grant): boolean =>
  a.authorizer.id === b.authorizer.id && a.accessor === b.accessor && a.hasTenants === b.hasTenants;
