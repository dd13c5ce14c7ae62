import { createHash } from 'node:crypto';
import type { PackedMap, PackedValue } from '@tribune/formats/msgpack';
import { NAMESPACE, namespaceEntryName, PARTITION } from '@tribune/model';
import type { Namespace, Partition } from '@tribune/model';
import type { EntryRow } from '@tribune/state-store';
import { DEFAULT_NAME, tenant, tenantNameProblem, unscoped, type StoredName, type Tenant } from '@tribune/tenancy';
import { plainJson } from './consul-config-entry';
import { tenantIn } from './consul-tenants';

/** A namespace or a partition as Consul Enterprise stores it. Empty members can be absent. */
export interface TenantRecord {
  readonly Name: string;
  readonly Partition?: string;
  readonly Description?: string;
  readonly ACLs?: Readonly<
    Partial<Record<'PolicyDefaults' | 'RoleDefaults', readonly { readonly ID: string }[] | null>>
  > | null;
  readonly Meta?: Readonly<Record<string, string>> | null;
  readonly DisableGossip?: boolean;
  readonly DeletedAt?: string | null;
  readonly CreateIndex?: number;
  readonly ModifyIndex?: number;
}

const OF_NAMESPACES = ['ACLs', 'Meta', 'Partition'];
const MEMBERS = [
  'Name',
  'Description',
  'DeletedAt',
  'DisableGossip',
  'Hash',
  'CreateIndex',
  'ModifyIndex',
  ...OF_NAMESPACES,
];
const NO_TIME = '0001-01-01T00:00:00Z';

/** The types of these records are not public, so a record is recognized by its members. Returns undefined for any other. */
export function tenantRecordOf(value: PackedValue): TenantRecord | undefined {
  if (!(value instanceof Map) || ![...(value as PackedMap).keys()].every((name) => MEMBERS.includes(name)))
    return undefined;
  const record = plainJson(value) as TenantRecord;
  if (typeof record.Name !== 'string' || tenantNameProblem(record.Name) !== undefined) return undefined;
  return { ...record, ...(record.Partition !== undefined && { Partition: tenantIn(value).partition }) };
}

/** All records of one type are of one kind, so one distinctive record decides for the others. */
export function kindOfRecords(records: readonly TenantRecord[]): typeof NAMESPACE | typeof PARTITION | undefined {
  const has = (members: readonly string[], builtin: string): boolean =>
    records.some((record) => record.Description === builtin || members.some((member) => member in record));
  const isNamespace = has(OF_NAMESPACES, 'Builtin Default Namespace');
  if (isNamespace === has(['DisableGossip'], 'Builtin Default Partition')) return undefined;
  return isNamespace ? NAMESPACE : PARTITION;
}

export const tenantOfRecord = ({ Partition, Name }: TenantRecord): Tenant => tenant(Partition, Name);

export function namespaceRow(record: TenantRecord, lastIndex: number): EntryRow {
  const { ACLs, Meta } = record;
  const own = tenantOfRecord(record);
  const name = namespaceEntryName(own);
  const ids = (links: readonly { readonly ID: string }[] | null | undefined): readonly string[] =>
    (links ?? []).map(({ ID }) => ID);
  const value: Namespace = {
    ...(own.namespace !== DEFAULT_NAME && { ID: derivedId(`${name} ${record.CreateIndex ?? lastIndex}`) }),
    ...commonMembers(record),
    ...(ACLs && { ACLs: { PolicyDefaults: ids(ACLs.PolicyDefaults), RoleDefaults: ids(ACLs.RoleDefaults) } }),
    ...(Meta && Object.keys(Meta).length > 0 && { Meta }),
  };
  return rowOf(NAMESPACE, name, value, record, lastIndex);
}

export function partitionRow(record: TenantRecord, lastIndex: number): EntryRow {
  const value: Partition = { ...commonMembers(record), ...(record.DisableGossip && { DisableGossip: true }) };
  return rowOf(PARTITION, unscoped(record.Name.toLowerCase()), value, record, lastIndex);
}

const commonMembers = ({ Description, DeletedAt }: TenantRecord): Pick<Partition, 'Description' | 'DeletedAt'> => ({
  ...(Description && { Description }),
  ...(DeletedAt && DeletedAt !== NO_TIME && { DeletedAt }),
});

const rowOf = (kind: string, name: StoredName, value: object, record: TenantRecord, lastIndex: number): EntryRow => ({
  kind,
  name,
  value: JSON.stringify(value),
  session: '',
  createIndex: record.CreateIndex || lastIndex,
  modifyIndex: record.ModifyIndex || lastIndex,
});

/** A snapshot is read several times, and must give the same rows each time. */
const derivedId = (seed: string): string =>
  createHash('sha256')
    .update(seed)
    .digest('hex')
    .replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*$/, '$1-$2-$3-$4-$5');
