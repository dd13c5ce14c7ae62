import type { KvEntry } from '@tribune/model';
import type { ReadTables, TxnOperation } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { PastRow } from '../../history/restore-target';

export interface RestoreStep {
  readonly key: StoredName;
  readonly now: KvEntry | undefined;
  readonly then: KvEntry | undefined;
}

/** A key that stays as it is, though it was different. */
export interface KeptKey {
  readonly key: string;
  /**
   * `locked`: a session holds it. `changed`: it was written again after the change that is undone. `unknown`: the journal no
   * longer has that version.
   */
  readonly reason: 'locked' | 'changed' | 'unknown';
  /** The session of a locked key. */
  readonly session: string;
}

/** What must be written so that the keys are what they were. Values and flags count, locks are not restored. */
export class RestorePlan {
  readonly changes: RestoreStep[] = [];
  readonly kept: KeptKey[] = [];

  constructor(
    private readonly tables: ReadTables,
    /** Also keys that a session holds are written. */
    private readonly includesLocked: boolean,
  ) {}

  add(key: StoredName, { entry: then, isKnown, isChangedSince }: PastRow<'kv'>): void {
    const now = this.tables.kv.get(key);
    const session = now?.session ?? '';
    if (!isKnown) this.kept.push({ key, reason: 'unknown', session });
    else if (hasSameContent(now, then)) return;
    else if (isChangedSince) this.kept.push({ key, reason: 'changed', session });
    else if (session !== '' && !this.includesLocked) this.kept.push({ key, reason: 'locked', session });
    else this.changes.push({ key, now, then });
  }

  /** Each has the condition that its key is still as it was when the plan was made. */
  operations(): readonly TxnOperation[] {
    return this.changes.map(({ key, now, then }) => {
      const index = now?.modifyIndex ?? 0;
      if (!then) return { kind: 'kv', operation: { verb: 'delete-cas', key, index } };
      return { kind: 'kv', operation: { verb: 'cas', key, value: then.value, flags: then.flags, index } };
    });
  }
}

export function hasSameContent(one: KvEntry | undefined, other: KvEntry | undefined): boolean {
  if (!one || !other) return one === other;
  return one.flags === other.flags && Buffer.compare(one.value, other.value) === 0;
}
