import { ACL_KINDS, policyOf } from '@tribune/acl';
import { CONFIG_ENTRY_KINDS, NAMESPACE, namespaceEntryName, PARTITION, PREPARED_QUERY, TENANCY } from '@tribune/model';
import { tenantOfRow, type Delta, type EntryRow } from '@tribune/state-store';
import { ANY_NAMESPACE, DEFAULT_NAME, isDefaultTenant, type StoredName, type Tenant } from '@tribune/tenancy';
import { ArchiveError } from '../archive/archive-error';
import type { ConsulRecord } from '../archive/consul-records';
import { hasMarkedName, namesOtherTenant } from '../forms/community-edition';
import {
  kindOfRecords,
  namespaceRow,
  partitionRow,
  tenantOfRecord,
  tenantRecordOf,
  type TenantRecord,
} from './tenant-records';

export interface FoundTenants {
  /** The switch, the partitions and the namespaces. There are none if the snapshot needs no tenants. */
  readonly rows: readonly EntryRow[];
  /** The names of the tenants that were created only because other rows belong to them. */
  readonly inferred: readonly string[];
  /** The number of records that looked like a tenant, but could not be told to be a namespace or a partition. */
  readonly unrecognized: number;
}

/** Collects the namespaces and partitions of a snapshot of Consul Enterprise, from their own records and from the rows in them. */
export class SnapshotTenants {
  private readonly byType = new Map<number, TenantRecord[]>();
  private readonly used = new Map<StoredName, Tenant>();
  private isReferredTo = false;
  private hasMarkedNames = false;
  private lastIndex = 0;

  /** Keeps a record of Consul Enterprise's own types. Returns false if it is not one of a tenant. */
  take({ type, value, lastIndex }: ConsulRecord): boolean {
    const record = tenantRecordOf(value);
    if (!record) return false;
    this.lastIndex = lastIndex;
    if (!this.byType.has(type)) this.byType.set(type, []);
    this.byType.get(type)!.push(record);
    return true;
  }

  /** Notes the tenants of the rows that a record has become. */
  note({ value, lastIndex }: ConsulRecord, rows: readonly Delta[]): void {
    this.lastIndex = lastIndex;
    const isMarked = hasMarkedName(value);
    this.hasMarkedNames ||= isMarked;
    for (const delta of isMarked ? [] : rows) {
      const owner = tenantOfRow(delta);
      if (!isDefaultTenant(owner)) this.used.set(namespaceEntryName(owner), owner);
      else if (delta.table === 'entries') this.isReferredTo ||= refersToTenants(delta.row);
    }
  }

  finish(): FoundTenants {
    const types = [...this.byType.values()];
    const ofKind = (kind: string | undefined): readonly TenantRecord[] =>
      types.filter((records) => kindOfRecords(records) === kind).flat();
    const namespaces = ofKind(NAMESPACE);
    const partitions = ofKind(PARTITION).filter(({ Name }) => Name.toLowerCase() !== DEFAULT_NAME);
    const unrecognized = ofKind(undefined).length;
    if (!this.isReferredTo && this.used.size + partitions.length === 0 && namespaces.every(isBuiltIn))
      return { rows: [], inferred: [], unrecognized };
    if (this.hasMarkedNames)
      throw new ArchiveError(
        'it has namespaces or partitions, and a name that begins with the control character U+001F',
      );
    const missing = this.missing(namespaces, partitions);
    const { lastIndex } = this;
    const rows = [
      { ...TENANCY, value: '{}', session: '', createIndex: lastIndex, modifyIndex: lastIndex },
      ...[...partitions, ...missing.partitions].map((record) => partitionRow(record, lastIndex)),
      ...[...namespaces, ...missing.namespaces].map((record) => namespaceRow(record, lastIndex)),
    ];
    const inferred = [
      ...missing.partitions.map(({ Name }) => `partition ${Name}`),
      ...missing.namespaces.map(
        ({ Partition, Name }) => `namespace ${Partition === DEFAULT_NAME ? '' : `${Partition}/`}${Name}`,
      ),
    ];
    return { rows, inferred, unrecognized };
  }

  private missing(
    namespaces: readonly TenantRecord[],
    partitions: readonly TenantRecord[],
  ): Record<'namespaces' | 'partitions', readonly TenantRecord[]> {
    const described = namespaces.map(tenantOfRecord);
    const knownNamespaces = new Set(described.map(namespaceEntryName));
    const knownPartitions = new Set([DEFAULT_NAME, ...partitions.map(({ Name }) => Name.toLowerCase())]);
    const needed = new Set([...described, ...this.used.values()].map(({ partition }) => partition));
    return {
      partitions: [...needed].filter((name) => !knownPartitions.has(name)).map((Name) => ({ Name })),
      namespaces: [...this.used]
        .filter(
          ([name, { namespace }]) =>
            !knownNamespaces.has(name) && namespace !== DEFAULT_NAME && namespace !== ANY_NAMESPACE,
        )
        .map(([, { partition, namespace }]) => ({ Partition: partition, Name: namespace })),
    };
  }
}

const isBuiltIn = (record: TenantRecord): boolean =>
  isDefaultTenant(tenantOfRecord(record)) &&
  !record.ACLs?.PolicyDefaults?.length &&
  !record.ACLs?.RoleDefaults?.length &&
  Object.keys(record.Meta ?? {}).length === 0;

/** Whether an entry of the default tenant has its full meaning only with tenants. */
function refersToTenants(row: EntryRow): boolean {
  if (row.kind === ACL_KINDS.policy) return policyOf(row).HasBlocks === true;
  if (row.kind === ACL_KINDS.authMethod) return /"NamespaceRules":|"MapNamespaces":"?true/.test(row.value);
  if (row.kind === PREPARED_QUERY) return namesOtherTenant(JSON.parse(row.value));
  return CONFIG_ENTRY_KINDS.includes(row.kind) && 'Partition' in (JSON.parse(row.value) as object);
}
