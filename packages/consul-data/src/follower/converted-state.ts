import { SLICE_MS } from '@tribune/platform';
import type { StateMachine } from '@tribune/state-store';
import { consulRecords } from '../archive/consul-records';
import { RequestReader } from '../folder/log-entry';
import { ConsulReplay } from '../state/consul-log';
import { ConsulRows } from '../state/consul-rows';
import type { Base, FollowerStore } from './follower-store';

export interface ConvertedSnapshot extends Pick<Base, 'unsupported' | 'begun'> {
  readonly chunks: readonly Uint8Array[];
}

/** Converts the `state.bin` of one of Consul's snapshots. */
export async function convertSnapshot(bytes: AsyncIterable<Uint8Array>): Promise<ConvertedSnapshot> {
  const chunks: Uint8Array[] = [];
  const rows = new ConsulRows((chunk) => void chunks.push(Buffer.from(chunk)), { isBeforeLog: true });
  for await (const record of consulRecords(bytes)) await rows.add(record);
  await rows.flush();
  const begun = rows.begun.map((part) => ({ ...part, data: part.data.toString('base64') }));
  return { chunks, unsupported: [...rows.unsupported], begun };
}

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

  /** Applies the entries up to `index`, in slices. Entries that were applied and then replaced in the log are undone. */
  async advance(index: number): Promise<void> {
    let untilMs = performance.now() + SLICE_MS;
    while (!this.isInLog() || this.applied.index < Math.min(index, this.store.last.index)) {
      if (this.isInLog()) this.applyNext();
      else await this.restore();
      if (performance.now() < untilMs) continue;
      await new Promise(setImmediate);
      untilMs = performance.now() + SLICE_MS;
    }
  }

  /** Whether a snapshot at this place would cut a large request in two. */
  get isWithinRequest(): boolean {
    return this.requests.hasParts;
  }

  snapshot(): { readonly base: Base; readonly chunks: Iterable<Uint8Array> } {
    const base = { ...this.applied, peers: this.store.peersAt(this.index), unsupported: [...this.unsupported] };
    return { base, chunks: this.machine.snapshot().chunks() };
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
    const builder = this.machine.restore(base.index);
    for await (const chunk of this.store.chunksOf('snapshot')) builder.push(chunk);
    // A newer snapshot has arrived meanwhile, and the chunks may be its own.
    if (base !== this.store.base) return;
    this.close();
    builder.finish();
    this.unsupported.clear();
    for (const [name, count] of base.unsupported) this.unsupported.set(name, count);
    this.replay = new ConsulReplay(this.machine, this.unsupported);
    const begun = (base.begun ?? []).map((part) => ({ ...part, data: Buffer.from(part.data, 'base64') }));
    this.requests = new RequestReader(begun);
    this.applied = { index: base.index, term: base.term };
  }
}
