import { SLICE_MS, systemClock } from '@tribune/platform';
import type { StateMachine } from '@tribune/state-store';
import { RequestReader } from '../folder/log-entry';
import { ConsulReplay } from '../state/consul-log';
import type { Base, FollowerStore } from './follower-store';
import type { Records } from './record-file';

/** Keeps a state machine at a place in the log of a {@link FollowerStore}. The caller runs one method at a time. */
export class ConvertedState {
  readonly unsupported = new Map<string, number>();
  private replay: ConsulReplay | undefined;
  private requests = new RequestReader([]);
  private applied = { index: 0, term: 0 };

  constructor(
    private readonly machine: StateMachine,
    private readonly store: FollowerStore,
  ) {}

  /** The last applied entry; 0 before the first. */
  get index(): number {
    return this.applied.index;
  }

  /** The numbers of applied writes that no snapshot of Consul confirms, by subject. */
  get unverified(): ReadonlyMap<string, number> {
    return this.replay?.unverified ?? new Map();
  }

  /** The secret with which Consul's servers authenticate to each other, from Consul 1.14 on. */
  get serverToken(): string | undefined {
    return this.replay?.notes.serverToken;
  }

  /** Applies the entries up to `index`, in slices. Entries that were applied and then replaced in the log are undone. */
  async advance(index: number): Promise<void> {
    let untilMs = systemClock.monotonicMs() + SLICE_MS;
    while (!this.isInLog() || this.applied.index < Math.min(index, this.store.last.index)) {
      if (this.isInLog()) this.applyNext();
      else await this.restore();
      if (systemClock.monotonicMs() < untilMs) continue;
      await new Promise(setImmediate);
      untilMs = systemClock.monotonicMs() + SLICE_MS;
    }
  }

  /** Whether a snapshot at this place would cut a large request in two. */
  get isWithinRequest(): boolean {
    return this.requests.hasParts;
  }

  snapshot(): { readonly base: Base; readonly chunks: Iterable<Uint8Array> } {
    const counts = { unsupported: [...this.unsupported], unverified: [...this.unverified] };
    const base = { ...this.applied, ...counts, peers: this.store.peersAt(this.index), notes: this.replay?.notes };
    return { base, chunks: this.machine.snapshot().chunks() };
  }

  /** Begins at a snapshot that is not the store's. */
  async load(base: Omit<Base, 'peers'>, chunks: Records): Promise<void> {
    (await this.restoring(base.index, chunks))();
    this.resume(base);
  }

  /**
   * Continues as `other`, which has reached the same entry from a newer snapshot. Equal tables stay, so that no blocking query
   * wakes up, and the lock delays, which are in no snapshot of Consul, are kept.
   */
  async adopt(other: ConvertedState, isEqual: boolean): Promise<void> {
    const { base, chunks } = other.snapshot();
    if (!isEqual || !this.isInLog() || this.index !== base.index) (await this.restoring(base.index, chunks))();
    this.resume(base);
    this.requests = other.requests;
  }

  close(): void {
    this.replay?.close();
    this.replay = undefined;
  }

  private isInLog(): boolean {
    return this.replay !== undefined && this.store.termAt(this.applied.index) === this.applied.term;
  }

  private applyNext(): void {
    const entry = this.store.entryAt(this.applied.index + 1)!;
    const request = this.requests.read(entry);
    if (request) this.replay!.apply(request);
    this.machine.skipTo(entry.index);
    this.applied = { index: entry.index, term: entry.term };
  }

  private async restore(): Promise<void> {
    const { base } = this.store;
    const finish = await this.restoring(base.index, this.store.chunksOf('snapshot'));
    // A newer snapshot has arrived meanwhile, and the chunks may be its own.
    if (base !== this.store.base) return;
    finish();
    this.resume(base);
  }

  /** Returns a function that replaces the tables. */
  private async restoring(index: number, chunks: Records): Promise<() => void> {
    const builder = this.machine.restore(index);
    for await (const chunk of chunks) {
      builder.push(chunk);
      await new Promise(setImmediate);
    }
    return () => builder.finish();
  }

  private resume(base: Omit<Base, 'peers'>): void {
    this.close();
    this.unsupported.clear();
    for (const [name, count] of base.unsupported) this.unsupported.set(name, count);
    this.replay = new ConsulReplay(this.machine, this.unsupported, base.notes, new Map(base.unverified));
    const begun = (base.begun ?? []).map((part) => ({ ...part, data: Buffer.from(part.data, 'base64') }));
    this.requests = new RequestReader(begun);
    this.applied = { index: base.index, term: base.term };
  }
}
