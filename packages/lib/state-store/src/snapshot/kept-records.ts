/**
 * The list of the records that grant access or hold locks. A cluster that restores its own backup keeps them as they are, because
 * programs act on them while the restore runs. Everything else is data, and comes from the backup.
 */
import {
  ACL_CONFIRMATION,
  ACL_DISTRUST,
  ACL_KINDS,
  ACL_MODE_SETTING,
  BOOTSTRAP_SETTING,
  CERTIFICATE_ROOT,
  CLUSTER_CA,
  CLUSTER_ID,
  clusterIdIn,
  DELETED_PEERING,
  foundingIdOf,
  HISTORY_PURGE,
  INITIAL_MANAGEMENT_SETTING,
  INVITATION,
  PEER_EXPORTS,
  PEER_INSTANCES,
  PEER_MESH,
  PEERING,
  SERVER_TOKEN_SETTING,
  SIGNING_AUTHORITY,
  TOKEN_USES,
  WRITE_FREEZE,
  type KvEntry,
  type ServiceInstance,
} from '@tribune/model';
import { sameRow } from '../commands/same-row';
import type { ReadTables } from '../tables/tables';
import type { EntryRow, Rows, SettingRow, TableName } from '../view/delta';
import { HeldRows } from './held-rows';
import { isTenantEntry, KeptTenants } from './kept-tenants';

/** These stay even if the ACL objects are restored. Without the record of the bootstrap, anybody could create a management token. */
const KEPT_SETTINGS: ReadonlySet<string> = new Set([
  ACL_MODE_SETTING,
  BOOTSTRAP_SETTING,
  SERVER_TOKEN_SETTING,
  WRITE_FREEZE,
]);
const KEPT_KINDS: ReadonlySet<string> = new Set([
  ...[CERTIFICATE_ROOT, SIGNING_AUTHORITY.kind, CLUSTER_CA.kind],
  ...[PEERING, DELETED_PEERING, PEER_MESH, PEER_EXPORTS],
  ...[CLUSTER_ID.kind, HISTORY_PURGE],
]);
const ACL_ENTRY_KINDS: ReadonlySet<string> = new Set([...Object.values(ACL_KINDS), TOKEN_USES]);

const isAclEntry = ({ kind, name }: EntryRow): boolean =>
  ACL_ENTRY_KINDS.has(kind) || [ACL_CONFIRMATION, ACL_DISTRUST].some((one) => one.kind === kind && one.name === name);

/** With `enableTagOverride`, an agent adopts the catalog's tags instead of correcting them. Patroni's say who holds its lock. */
const withPresentTags = (saved?: ServiceInstance, present?: ServiceInstance): ServiceInstance | undefined =>
  saved && present?.enableTagOverride ? { ...saved, tags: present.tags } : saved;

/** A recovery of the quorum changes the cluster's ID, but not its applications. */
export function isOwnClusterId({ entries }: ReadTables, saved: EntryRow | undefined): boolean {
  const [own, other] = [entries.get(CLUSTER_ID.kind, CLUSTER_ID.name), saved].map(
    (row) => row && clusterIdIn(row.value.slice(1, -1)),
  );
  return own !== undefined && other !== undefined && foundingIdOf(own) === foundingIdOf(other);
}

export const isOwnBackup = (present: ReadTables, saved: ReadTables): boolean =>
  isOwnClusterId(present, saved.entries.get(CLUSTER_ID.kind, CLUSTER_ID.name));

/** Below `KEPT_ACCESS_LEVEL`, the restore of the cluster's own backup is refused with this reason. */
export const RESTORE_BELOW_LEVEL =
  'it comes from this cluster, and below cluster level 9 it would bring back ended sessions, former locks and deleted tokens. ' +
  'Finish the upgrade of all servers and remove max_cluster_level, or restore it into empty servers';

export interface RestoreChoice {
  /** The ACL objects come from the backup, and with them the tenants. */
  readonly restoresAcls: boolean;
  /** The revision of the restore. */
  readonly index: number;
}

type Rule<Row> = (saved: Row | undefined, present: Row | undefined) => Row | undefined;

/** Says for each row what a restore of the cluster's own backup leaves. */
export class KeptRecords {
  readonly held: HeldRows;
  readonly tenants: KeptTenants;

  private readonly rules: { readonly [T in TableName]?: Rule<Rows[T]> } = {
    sessions: (_saved, present) => present,
    lockDelays: (_saved, present) => present,
    nodes: (saved, present) => this.unlessHeld(saved, present),
    services: (saved, present) => this.unlessHeld(withPresentTags(saved, present), present),
    checks: (saved, present) => this.unlessHeld(saved, present),
    settings: (saved, present) => (this.keepsSetting((saved ?? present)!) ? present : saved),
    entries: (saved, present) => this.entryAfter(saved, present),
    kv: (saved, present) => this.keyAfter(saved, present && this.tenants.keepsKey(present) ? present : undefined),
  };

  /** @param saved needs only the backup's sessions, namespaces and partitions */
  constructor(
    private readonly present: ReadTables,
    private readonly saved: ReadTables,
    private readonly choice: RestoreChoice,
  ) {
    this.held = new HeldRows(present);
    this.tenants = new KeptTenants(present, saved, choice.restoresAcls);
  }

  /** The two rows have the same key, and one of them can be missing. */
  rowAfter<T extends TableName>(
    table: T,
    saved: Rows[T] | undefined,
    present: Rows[T] | undefined,
  ): Rows[T] | undefined {
    const rule = this.rules[table] as Rule<Rows[T]> | undefined;
    return rule ? rule(saved, present) : saved;
  }

  private unlessHeld<Row extends object>(saved: Row | undefined, present: Row | undefined): Row | undefined {
    return present && this.held.has(present) ? present : saved;
  }

  private keepsSetting({ name }: SettingRow): boolean {
    return KEPT_SETTINGS.has(name) || (name === INITIAL_MANAGEMENT_SETTING && !this.choice.restoresAcls);
  }

  private entryAfter(saved: EntryRow | undefined, present: EntryRow | undefined): EntryRow | undefined {
    const row = (saved ?? present)!;
    if (isTenantEntry(row)) return this.tenants.entryAfter(saved, present);
    if (row.kind === INVITATION) return this.choice.restoresAcls ? undefined : present;
    if (isAclEntry(row)) return this.choice.restoresAcls ? saved : present;
    const hasEnded = saved !== undefined && saved.session !== '' && !this.present.sessions.get(saved.session);
    const isKept = KEPT_KINDS.has(row.kind) || row.kind.startsWith(PEER_INSTANCES) || hasEnded || present?.session;
    if (!isKept) return saved;
    return present && this.tenants.keepsEntry(present) ? present : undefined;
  }

  private keyAfter(saved: KvEntry | undefined, present: KvEntry | undefined): KvEntry | undefined {
    if (present && this.held.has(present)) return present;
    // Without the key, its count of acquisitions would begin again, and clients use that as a fencing token.
    if (!saved) return present?.lockIndex ? present : undefined;
    if (saved.session !== '' && this.saved.sessions.get(saved.session)?.behavior === 'delete') return present;
    const lockIndex = Math.max(saved.lockIndex, present?.lockIndex ?? 0);
    if (saved.session === '' && saved.lockIndex === lockIndex) return saved;
    const released = { ...saved, session: '', lockIndex, modifyIndex: this.choice.index };
    return present && sameRow(present, released) ? present : released;
  }
}
