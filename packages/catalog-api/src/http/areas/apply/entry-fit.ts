/** Checks that configuration entries fit each other, without telling a token about the entries that it may not read. */
import { AccessError, canReadEntry, enforceEntry, onTrial, type Authorizer } from '@tribune/acl';
import { entryOf, inconsistency, type Entries, type Entry, type Kind } from '@tribune/config-entry';
import { StoredEntries } from '@tribune/config-entry/stored-entries';
import type { EntryRow } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { patternProblem } from '../config-entry/entry-patterns';
import type { Draft, Step } from './draft';
import { isConfigEntry } from './objects';

const HIDDEN = 'it does not fit a configuration entry that the token may not read';

export class EntryFit {
  private readonly before: Entries;
  private readonly after: Entries;

  constructor(private readonly draft: Draft) {
    this.before = new StoredEntries(draft.stored.tables);
    this.after = new StoredEntries(draft.after);
  }

  /**
   * A changed entry must fit the others as they are after all changes. Even whether it does so says something about them. A token
   * that may write the entry can find that out anyway, but any other gets only the problems of the entries that it may read.
   */
  problemOf(step: Step): string | undefined {
    const { id, before, after } = step;
    if (!isConfigEntry(id)) return undefined;
    const [previous, entry] = [before, after].map((row) => row && entryOf(row as EntryRow));
    const problemIn = (earlier: Entries, later: Entries) => inconsistency({ ...id, entry }, previous, later, earlier);
    const own = patternProblem(entry, previous);
    if (own !== undefined) return own;
    const mayWrite = this.mayWrite(step);
    const whole = mayWrite ? problemIn(this.before, this.after) : undefined;
    if (mayWrite && whole === undefined) return undefined;
    const { authorizer } = this.draft.surroundings.grant;
    const [earlier, later] = [
      new ReadableEntries(this.before, authorizer),
      new ReadableEntries(this.after, authorizer),
    ];
    const readable = problemIn(earlier, later);
    if (mayWrite) return readable === whole ? whole : HIDDEN;
    return later.isIncomplete ? undefined : readable;
  }

  private mayWrite({ id, after }: Step): boolean {
    const { surroundings, stored } = this.draft;
    if (surroundings.grant.authorizer.isUnlimited) return true;
    try {
      enforceEntry(onTrial(surroundings.grant), (after as EntryRow | undefined) ?? id, stored.tables);
      return true;
    } catch (error) {
      if (error instanceof AccessError) return false;
      throw error;
    }
  }
}

/** The entries that a token may read. */
class ReadableEntries implements Entries {
  /** Whether an entry was asked for that the token may not read. That entry need not exist. */
  isIncomplete = false;
  readonly hasTenants: boolean | undefined;

  constructor(
    private readonly all: Entries,
    private readonly authorizer: Authorizer,
  ) {
    this.hasTenants = all.hasTenants;
  }

  get<E extends Entry>(kind: Kind<E>, name: StoredName): E | undefined {
    if (canReadEntry(this.authorizer, { kind: kind.kind, name })) return this.all.get(kind, name);
    this.isIncomplete = true;
    return undefined;
  }

  ofKind<E extends Entry>(kind: Kind<E>): readonly E[] {
    return this.all.ofKind(kind).filter(({ Name }) => canReadEntry(this.authorizer, { kind: kind.kind, name: Name }));
  }
}
