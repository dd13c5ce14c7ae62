/** Says whose quota a row counts for, and with how much. Every table and every kind of entry is measured in the same way. */
import { entryKind, isOfPeer, PROXY_REJECTION, type KvEntry } from '@tribune/model';
import {
  ANY_NAMESPACE,
  decodedName,
  DEFAULT_TENANT,
  localName,
  partitionScope,
  tenantOf,
  type Tenant,
} from '@tribune/tenancy';
import { connectTarget } from '../tables/services';
import type { ReadTables } from '../tables/tables';
import type { EntryRow, TableName } from '../view/delta';
import { tenantOfRow, type TableRow } from './row-tenant';

/** The resources that a quota limits. `Bytes` are those of all rows. */
export const RESOURCES = ['Keys', 'Bytes', 'Instances', 'Sessions'] as const;
export type Amounts = Record<(typeof RESOURCES)[number], number>;

export const noAmounts = (): Amounts => ({ Keys: 0, Bytes: 0, Instances: 0, Sessions: 0 });

/** The rows of these tables are limited in their number, too. */
export const COUNTED_AS: Readonly<Partial<Record<TableName, keyof Amounts>>> = {
  kv: 'Keys',
  services: 'Instances',
  sessions: 'Sessions',
};

/** An element of a list or a map needs memory even if it is empty. */
const MEMBER_BYTES = 32;

export const bytesOfKey = ({ key, value }: Pick<KvEntry, 'key' | 'value'>): number => bytesOf(key) + value.length;

export function bytesOfRow({ table, row }: TableRow): number {
  if (table === 'kv') return bytesOfKey(row);
  if (table === 'tombstones' || table === 'lockDelays') return bytesOf(row.key);
  // Several rows can share an index, so each counts for the name that it gives to one.
  if (table === 'indexes') return 0;
  let bytes = table === 'services' ? bytesOf(row.service) + bytesOf(connectTarget(row)) : 0;
  if (table === 'entries') bytes += bytesOf(row.kind);
  for (const field of Object.values(row)) bytes += bytesOf(field);
  return bytes;
}

/** Returns the size of the texts and binary values in a value, without the tenants in stored names. */
export function bytesOf(value: unknown): number {
  if (typeof value === 'string') return value === '' ? 0 : textBytes(value);
  if (typeof value !== 'object' || value === null) return 0;
  if (ArrayBuffer.isView(value)) return value.byteLength;
  let bytes = 0;
  if (Array.isArray(value)) for (const member of value) bytes += MEMBER_BYTES + bytesOf(member);
  else
    for (const [name, member] of Object.entries(value))
      if (member !== undefined) bytes += MEMBER_BYTES + Buffer.byteLength(name) + bytesOf(member);
  return bytes;
}

/** Two names of 64 characters and three markers. Any text can begin like a stored name, and must not be free for that. */
const QUALIFIER_LENGTH_MAX = 131;

function textBytes(text: string): number {
  const local = localName(text);
  return Buffer.byteLength(text.length - local.length <= QUALIFIER_LENGTH_MAX ? local : text);
}

/** Returns the namespace for which a row counts. */
export function payerOfRow(tables: Pick<ReadTables, 'sessions'>, of: TableRow): Tenant {
  if (of.table !== 'entries') return tenantOfRow(of);
  const { kind, session } = of.row;
  // Prepared queries have no tenant, and whoever has a session may create some.
  const holder = session ? tables.sessions.get(session) : undefined;
  if (holder) return holder.tenant ?? DEFAULT_TENANT;
  const owner = kind === PROXY_REJECTION ? tenantOfProxy(of.row) : tenantOfRow(of);
  const isOfPartition = owner.namespace === ANY_NAMESPACE || isOfPeer(kind) || entryKind(kind)?.write === 'operator';
  return isOfPartition ? partitionScope(owner) : owner;
}

function tenantOfProxy({ value }: EntryRow): Tenant {
  try {
    return tenantOf(decodedName((JSON.parse(value) as { readonly proxy: string }).proxy));
  } catch {
    // A restored backup can contain any text.
    return DEFAULT_TENANT;
  }
}
