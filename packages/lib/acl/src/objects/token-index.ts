import { declareSize } from '@tribune/platform';
import type { Delta, EntryRow, ReadTables, View } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { ACL_KINDS } from '../kinds';
import { TokenLinks } from './token-links';

type Entries = ReadTables['entries'];

/** The current entries of a view, with their index. Copies have none. */
const indexes = new WeakMap<Entries, TokenIndex>();

/** Deleted and changed tokens that are tolerated before the index is made anew. */
const OUTDATED_MAX = declareSize({ name: 'acl.outdatedAccessors', default: 10_000, min: 2 });

/**
 * Finds tokens by accessor, and by what they link to. Their entries are named by the hash of the secret, and logins can create very
 * many. Each of the two parts is made on first use, then kept current.
 */
export class TokenIndex {
  /** Accessor in lower case → name of the entry, which may have been deleted since. */
  private names: Map<string, StoredName> | undefined;
  private links: TokenLinks | undefined;
  private outdated = 0;
  private entries: Entries | undefined;

  constructor(private readonly view: Pick<View, 'tables'>) {
    this.attach();
  }

  static of({ entries }: ReadTables): TokenIndex | undefined {
    return indexes.get(entries);
  }

  find(accessor: string): EntryRow | undefined {
    const { entries } = this.view.tables;
    this.names ??= new Map(entries.ofKind(ACL_KINDS.token).map((row) => [accessorOf(row), row.name]));
    const name = this.names.get(accessor);
    return name === undefined ? undefined : entries.get(ACL_KINDS.token, name);
  }

  /** Returns the names of all entries that link to this target, and of some that no longer do. Undefined means that they are not known yet. */
  linkedTo(target: string): ReadonlySet<StoredName> | undefined {
    this.links ??= new TokenLinks(this.view.tables.entries.ofKind(ACL_KINDS.token));
    return this.links.to(target);
  }

  /** Must be called with all deltas of the view. */
  apply(deltas: readonly Delta[]): void {
    this.attach();
    if (this.names || this.links) for (const delta of deltas) this.applyOne(delta);
    if (OUTDATED_MAX.isExceededBy(this.outdated)) this.clear();
  }

  private applyOne(delta: Delta): void {
    if (delta.table !== 'entries' || delta.row.kind !== ACL_KINDS.token) return;
    const { op, row } = delta;
    if (op !== 'put' || (this.links && row.modifyIndex !== row.createIndex)) this.outdated++;
    if (op !== 'put') return;
    this.names?.set(accessorOf(row), row.name);
    this.links?.add(row);
  }

  /** A restore replaces the tables of the view. */
  private attach(): void {
    const { entries } = this.view.tables;
    if (this.entries === entries) return;
    this.entries = entries;
    indexes.set(entries, this);
    this.clear();
  }

  private clear(): void {
    this.names = undefined;
    this.links = undefined;
    this.outdated = 0;
  }
}

const ACCESSOR = /"AccessorID":"([^"]*)"/;

/**
 * Without parsing the whole token. Inside of a text, the quotation marks would have backslashes. The match itself would keep the text of a
 * deleted token in memory, so it is copied.
 */
const accessorOf = (row: EntryRow): string =>
  Buffer.from(ACCESSOR.exec(row.value)?.[1] ?? '')
    .toString()
    .toLowerCase();
