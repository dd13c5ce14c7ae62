import { declareSize, withinHeap, withinMemory } from '@tribune/platform';
import { cutBy, retainedBy, type Delta, type View } from '@tribune/state-store';

/** The changed rows of one revision. */
export interface RevisionChanges {
  readonly revision: number;
  /** A view of another process sees several revisions as one: those after this one. @default only its own */
  readonly after?: number;
  readonly deltas: readonly Delta[];
}

export interface RecentLimits {
  readonly revisionsMax: number;
  /** The same while nobody watches anything: enough for those who come from a server that has just stopped. */
  readonly idleRevisionsMax: number;
  /** Estimated memory of these rows. Bytes. */
  readonly bytesMax: number;
}

const REVISIONS_MAX = declareSize({
  name: 'catalog-api.recentRevisions',
  default: 8_192,
  min: 32,
});
const IDLE_REVISIONS_MAX = declareSize({
  name: 'catalog-api.idleRecentRevisions',
  default: 1_000,
  min: 32,
});

export const recentDefaults: RecentLimits = {
  revisionsMax: REVISIONS_MAX.value,
  idleRevisionsMax: IDLE_REVISIONS_MAX.value,
  bytesMax: withinHeap(withinMemory(16 << 20, 1 / 32), 1 / 32),
};

/** Changes from the journal may exceed the bound for a while, by this many times the bound. */
const ALLOWANCE_FACTOR = 4;

/**
 * The newest changes of the whole state, in order. Every watch is a selection of them, so that a client can resume whatever
 * it has watched on another server: all servers apply the same changes at the same revisions.
 */
export class RecentChanges {
  private kept: RevisionChanges[] = [];
  /** The first valid place in `kept`. */
  private start = 0;
  private bytes = 0;
  /** These extra bytes let a resuming client read older changes before new ones displace them. Each new change reduces them. */
  private allowance = 0;
  /** Everything after this revision is here. */
  private floor: number;
  private last: number;
  /** Somebody watches. */
  isUsed = false;

  constructor(
    view: View,
    private readonly limits: RecentLimits = recentDefaults,
  ) {
    this.floor = this.last = view.revision;
    view.follow((revision, deltas, isReplaced) => this.take(revision, deltas, isReplaced), []);
  }

  /** Whether every change after this revision is here. */
  reaches(revision: number): boolean {
    return revision >= this.floor;
  }

  /** The oldest revision from which a watch can resume. */
  get reachesTo(): number {
    return this.floor;
  }

  /** How many older revisions can be kept. */
  get room(): number {
    return this.limits.revisionsMax - (this.kept.length - this.start);
  }

  get bytesMax(): number {
    return this.limits.bytesMax;
  }

  /** The changes after a revision that is not below the floor, oldest first. */
  after(revision: number): readonly RevisionChanges[] {
    return this.kept.slice(this.placeAfter(revision));
  }

  /** Adds changes that are older than all others, without a gap: everything after `floor` is among them. */
  prepend(floor: number, older: readonly RevisionChanges[]): void {
    this.kept = [...older, ...this.kept.slice(this.start)];
    this.start = 0;
    const bytes = older.reduce((sum, { deltas }) => sum + bytesOf(deltas), 0);
    this.bytes += bytes;
    this.allowance = Math.min(this.allowance + 2 * bytes, ALLOWANCE_FACTOR * this.limits.bytesMax);
    this.floor = floor;
  }

  private take(revision: number, deltas: readonly Delta[], isReplaced = false): void {
    const after = this.last;
    this.last = revision;
    if (isReplaced || revision < after || deltas.some(cutBy)) return this.restart(revision);
    if (deltas.length === 0) return;
    this.kept.push(after < revision - 1 ? { revision, after, deltas } : { revision, deltas });
    const bytes = bytesOf(deltas);
    this.bytes += bytes;
    this.allowance = Math.max(0, this.allowance - bytes);
    const { revisionsMax, idleRevisionsMax, bytesMax } = this.limits;
    const countMax = this.isUsed ? revisionsMax : idleRevisionsMax;
    while (this.kept.length - this.start > countMax || this.bytes > bytesMax + this.allowance) this.dropOldest();
  }

  private restart(revision: number): void {
    this.kept = [];
    this.start = this.bytes = this.allowance = 0;
    this.floor = revision;
  }

  private dropOldest(): void {
    const { revision, deltas } = this.kept[this.start]!;
    this.kept[this.start++] = undefined as never;
    this.bytes -= bytesOf(deltas);
    this.floor = revision;
    // Shifting the array for each revision would cost more than the rest.
    if (this.start < 1_024 || this.start * 2 < this.kept.length) return;
    this.kept = this.kept.slice(this.start);
    this.start = 0;
  }

  private placeAfter(revision: number): number {
    let low = this.start;
    let high = this.kept.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.kept[middle]!.revision > revision) high = middle;
      else low = middle + 1;
    }
    return low;
  }
}

function bytesOf(deltas: readonly Delta[]): number {
  let bytes = 0;
  for (const delta of deltas) bytes += retainedBy(delta);
  return bytes;
}
