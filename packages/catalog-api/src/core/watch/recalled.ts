import type { Change, ChangeLog } from './change-log';

/** Revisions after the first one, up to the last one. */
export interface Span {
  readonly after: number;
  readonly through: number;
}

/** What was found in the journal for a client that resumes, in front of a log of newer changes. */
export class Recalled<Item, Key> {
  private found: (Span & { readonly changes: readonly Change<Item, Key>[] }) | undefined;

  constructor(private readonly log: ChangeLog<Item, Key>) {}

  keep(span: Span, changes: readonly Change<Item, Key>[]): void {
    this.found = { ...span, changes };
  }

  /** The changes after a revision; undefined if some are missing. */
  since(revision: number): readonly Change<Item, Key>[] | undefined {
    const { found } = this;
    const later = found && revision >= found.after ? this.log.since(found.through) : undefined;
    return later && [...found!.changes.filter((change) => change.revision > revision), ...later];
  }
}
