import { quoteGo } from '@tribune/http-api';
import {
  HISTORY_PURGE,
  isOfPeer,
  NAMESPACE,
  namespaceEntryName,
  namespaceOfEntry,
  PARTITION,
  TENANCY,
  type KvEntry,
  type Namespace,
} from '@tribune/model';
import { DEFAULT_NAME, displayName, unscoped, type Tenant } from '@tribune/tenancy';
import type { ReadTables } from '../tables/tables';
import { ownerOfName, ownerOfRow } from '../tenancy/stored-names';
import type { EntryRow } from '../view/delta';

export const isTenantEntry = ({ kind }: EntryRow): boolean =>
  kind === NAMESPACE || kind === PARTITION || kind === TENANCY.kind;

/**
 * Tenants contain ACL objects and sessions, and namespaces have ACL defaults. The present ones therefore stay, and the backup adds
 * those that were deleted. If the ACL objects are restored, so are the tenants, but none with a session goes.
 */
export class KeptTenants {
  private readonly withSessions = new Set<EntryRow>();

  constructor(
    private readonly present: ReadTables,
    private readonly saved: ReadTables,
    private readonly restoresAcls: boolean,
  ) {
    for (const { tenant } of present.sessions.rows())
      for (const entry of tenant ? this.entriesOf(tenant) : []) this.withSessions.add(entry);
  }

  /** Says why the backup cannot be restored: two tenants of one name would be mixed. */
  get obstacle(): string | undefined {
    const { entries } = this.present;
    const reused = [...entries.ofKind(PARTITION), ...entries.ofKind(NAMESPACE)].find(
      (entry) => this.stays(entry) && this.saved.entries.find(entry) && !this.isSaved(entry),
    );
    if (!reused) return undefined;
    const other = this.withSessions.has(reused) ? '' : ', or restore the ACL objects, too';
    return (
      `the ${reused.kind} ${quoteGo(displayName(reused.name))} was deleted and created again after the snapshot, ` +
      `so its tokens and sessions would get the former one's data: delete it first${other}`
    );
  }

  entryAfter(saved: EntryRow | undefined, present: EntryRow | undefined): EntryRow | undefined {
    if (!saved) return present && this.stays(present) ? present : undefined;
    // A deletion that has been undone must not go on, because it would end the sessions.
    if (this.restoresAcls)
      return present && this.withSessions.has(present) && valueOf(saved).DeletedAt ? present : saved;
    return present && !valueOf(present).DeletedAt ? present : withoutDefaults(saved);
  }

  /** Whether the tenant of this present key is still there afterwards. */
  keepsKey({ key }: KvEntry): boolean {
    return !this.restoresAcls || this.continues(ownerOfName(this.present, key));
  }

  keepsEntry(row: EntryRow): boolean {
    if (!this.restoresAcls || row.kind === HISTORY_PURGE) return true;
    const owner = ownerOfRow(this.present, { table: 'entries', row });
    return this.continues(isOfPeer(row.kind) ? { ...owner, namespace: DEFAULT_NAME } : owner);
  }

  private stays(entry: EntryRow): boolean {
    return !this.restoresAcls || this.withSessions.has(entry);
  }

  private continues(tenant: Tenant): boolean {
    if (tenant.partition === DEFAULT_NAME && tenant.namespace === DEFAULT_NAME) return true;
    return this.entriesOf(tenant).every((entry) => this.stays(entry) || this.isSaved(entry));
  }

  private isSaved(entry: EntryRow): boolean {
    const saved = this.saved.entries.find(entry);
    return saved !== undefined && identityOf(saved) === identityOf(entry);
  }

  /** The present entries without which the tenant would not exist. */
  private entriesOf(tenant: Tenant): readonly EntryRow[] {
    const { entries } = this.present;
    return [
      entries.get(TENANCY.kind, TENANCY.name),
      entries.get(PARTITION, unscoped(tenant.partition)),
      tenant.namespace === DEFAULT_NAME ? undefined : entries.get(NAMESPACE, namespaceEntryName(tenant)),
    ].filter((entry) => entry !== undefined);
  }
}

/** The switch and a namespace `default` are always the same one. Partitions of earlier versions have no ID. */
function identityOf(entry: EntryRow): string | number {
  const isDefault = entry.kind === NAMESPACE && namespaceOfEntry(entry.name).namespace === DEFAULT_NAME;
  return isDefault || entry.kind === TENANCY.kind ? '' : (valueOf(entry).ID ?? entry.createIndex);
}

function withoutDefaults(entry: EntryRow): EntryRow {
  const { ACLs, ...rest } = valueOf(entry);
  return ACLs ? { ...entry, value: JSON.stringify(rest) } : entry;
}

function valueOf({ value }: EntryRow): Namespace {
  try {
    return (JSON.parse(value) as Namespace | null) ?? {};
  } catch {
    // A backup can contain any text, and must not stop the servers.
    return {};
  }
}
