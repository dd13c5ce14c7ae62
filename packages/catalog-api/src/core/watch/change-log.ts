/** A change of a watched subject: new and changed items, and the keys of deleted ones. */
export interface Change<Item, Key> {
  readonly revision: number;
  /** It sums up all revisions after this one. @default only its own */
  readonly after?: number;
  readonly upserts: readonly Item[];
  readonly removals: readonly Key[];
}

/**
 * The latest changes of a subject, limited in number and bytes. It contains all changes after the revision {@link floor}.
 */
export class ChangeLog<Item, Key> {
  private changes: { readonly change: Change<Item, Key>; readonly bytes: number }[] = [];
  private bytes = 0;

  constructor(
    private readonly bounds: { readonly deltasMax: number; readonly deltaBytesMax: number },
    private readonly bytesOf: (item: Item) => number,
    public floor: number,
  ) {}

  append(change: Change<Item, Key>): void {
    const bytes = change.upserts.reduce((sum, item) => sum + this.bytesOf(item), 64 * (1 + change.removals.length));
    this.changes.push({ change, bytes });
    this.bytes += bytes;
    this.trim();
  }

  /** Begins anew: everything after `floor` is in these changes. */
  restart(floor: number, changes: readonly Change<Item, Key>[] = []): void {
    this.changes = [];
    this.bytes = 0;
    this.floor = floor;
    for (const change of changes) this.append(change);
  }

  /** The changes after a revision, oldest first; undefined if some were dropped. */
  since(revision: number): readonly Change<Item, Key>[] | undefined {
    if (revision < this.floor) return undefined;
    let from = this.changes.length;
    while (from > 0 && this.changes[from - 1]!.change.revision > revision) from--;
    return this.changes.slice(from).map(({ change }) => change);
  }

  private trim(): void {
    while (this.changes.length > this.bounds.deltasMax || this.bytes > this.bounds.deltaBytesMax) {
      const oldest = this.changes.shift()!;
      this.bytes -= oldest.bytes;
      this.floor = oldest.change.revision;
    }
  }
}
