import { Injectable } from '@nestjs/common';
import { enforceEntry } from '@tribune/acl';
import { inconsistency, KIND_NAMES, textOf, type Entry, type Kind } from '@tribune/config-entry';
import { StoredEntries } from '@tribune/config-entry/stored-entries';
import { serverError } from '@tribune/platform/http-error';
import { EntryWrites, type Requester } from '@tribune/replica';
import type { StoredName } from '@tribune/tenancy';
import { patternProblem } from './entry-patterns';

export interface PlannedChange {
  readonly name: StoredName;
  /** Undefined deletes it. */
  readonly entry: Entry | undefined;
  /** Whether the caller's condition is met; otherwise nothing is written. @default true */
  readonly holds?: boolean;
}

/** Writes configuration entries that fit all others. */
@Injectable()
export class EntryChanges {
  constructor(private readonly writes: EntryWrites) {}

  /** `plan` returns undefined if there is nothing to write. It runs again if another entry has changed since. */
  async apply(kind: Kind, plan: (entries: StoredEntries) => PlannedChange | undefined, by: Requester): Promise<void> {
    await this.writes.write(
      kind.kind,
      (tables, grant) => {
        const stored = new StoredEntries(tables);
        const planned = plan(stored);
        if (!planned) return undefined;
        const { name, entry, holds = true } = planned;
        const value = entry && textOf(entry);
        enforceEntry(grant, { kind: kind.kind, name, value }, tables);
        if (!holds || tables.entries.get(kind.kind, name)?.value === value) return undefined;
        const change = { kind: kind.kind, name, entry };
        const previous = stored.get(kind, name);
        const problem =
          patternProblem(entry, previous) ?? inconsistency(change, previous, new StoredEntries(tables, change));
        if (problem !== undefined) throw serverError(problem);
        return { name, value };
      },
      by,
      KIND_NAMES,
    );
  }
}
