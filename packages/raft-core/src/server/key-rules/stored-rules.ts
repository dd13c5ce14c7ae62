import { concernsKey, isSameName, type KeyRules } from '@tribune/config-entry';
import { KEY_RULES } from '@tribune/model';
import { latestEntryIndex, type EntryCommand, type ReadTables, type View } from '@tribune/state-store';
import { isUnder, NO_NAME, qualifyLike, type StoredName } from '@tribune/tenancy';

/** A rule as it is needed for each write. */
export interface KeyRule {
  readonly name: string;
  readonly keys: StoredName;
  /** JSON text. */
  readonly schema: string | undefined;
  readonly needsApproval: boolean;
}

const NONE: readonly KeyRule[] = [];

/** The rules for keys that are in force. Without any, each write costs one look at an index. */
export class StoredRules {
  private index = 0;
  private entries: ReadTables['entries'] | undefined;
  private rules = NONE;

  constructor(private readonly view: View) {}

  all(): readonly KeyRule[] {
    const { tables } = this.view;
    const { entries } = tables;
    const index = latestEntryIndex(tables, KINDS);
    if (index !== this.index || entries !== this.entries) {
      this.rules = entries.ofKind(KEY_RULES).flatMap(({ name, value }) => ruleIn(value, name) ?? []);
      this.index = index;
      this.entries = entries;
    }
    return this.rules;
  }

  /** Returns the rules that are in force after these commands. */
  after(commands: readonly EntryCommand[]): readonly KeyRule[] {
    const changes = commands.filter(({ kind }) => kind === KEY_RULES);
    if (changes.length === 0) return this.all();
    const rows = new Map(this.view.tables.entries.ofKind(KEY_RULES).map(({ name, value }) => [name, value]));
    for (const change of changes) {
      if (change.type === 'entry-delete') rows.delete(change.name);
      else {
        for (const name of rows.keys()) if (isSameName(name, change.name)) rows.delete(name);
        rows.set(change.name, change.value);
      }
    }
    return [...rows].flatMap(([name, value]) => ruleIn(value, name) ?? []);
  }

  get hasApprovals(): boolean {
    return this.all().some(({ needsApproval }) => needsApproval);
  }

  /** Whether a key, or one of those below a prefix, changes only with the approval of a second token. */
  needApproval(key: StoredName, isPrefix = false): boolean {
    return this.all().some(
      ({ keys, needsApproval }) => needsApproval && (concernsKey(keys, key) || (isPrefix && isUnder(key, keys))),
    );
  }
}

const KINDS = [KEY_RULES];

/** The rule of an entry, for the keys of the entry's tenant. Undefined for a text that is none: other processes can send anything. */
export function ruleIn(value: string, storedName: StoredName = NO_NAME): KeyRule | undefined {
  try {
    const { Name, Keys, Schema, NeedsApproval = false } = JSON.parse(value) as KeyRules;
    if (typeof Keys !== 'string' || typeof Name !== 'string') return undefined;
    const schema = Schema ? JSON.stringify(Schema) : undefined;
    return { name: Name, keys: qualifyLike(storedName, Keys), schema, needsApproval: NeedsApproval };
  } catch {
    return undefined;
  }
}
