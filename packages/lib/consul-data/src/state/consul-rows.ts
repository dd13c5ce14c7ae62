import type { PackedValue } from '@tribune/formats/msgpack';
import { declareSize } from '@tribune/platform';
import { encodeChunks, tenantOfRow, type Delta } from '@tribune/state-store';
import type { ConsulRecord } from '../archive/consul-records';
import { isDefaultTenant, qualify } from '@tribune/tenancy';
import { CHUNKING_STATE, partsIn, type RequestPart } from './request-parts';
import { ACL_OBJECTS, bootstrapOf, LEGACY_TOKENS } from './consul-acl';
import { CERTIFICATE_OBJECTS, CERTIFICATE_RECORD } from './consul-certificates';
import { configEntryRequestOf } from './consul-config-entry';
import { featureGatesOf } from './consul-feature-gates';
import { indexesOf, indexOf, membersOf, textOf } from './consul-json';
import {
  autopilotOf,
  coordinatesOf,
  FROM_PEERS,
  kvEntryOf,
  queryOf,
  sessionOf,
  virtualAddressesOf,
} from './consul-objects';
import { ConsulPeerings } from './consul-peerings';
import { registrationRows } from './consul-registration';
import { isOfOtherTenant, OTHER_TENANTS, tenantIn } from './consul-tenants';
import { FREE_ADDRESS, SnapshotNotes, SYSTEM_METADATA, type ReplayNotes } from './replay-notes';
import { SnapshotTenants } from './snapshot-tenants';

/** Types of records and of entries in the log: Consul's `structs.MessageType`. */
export const RECORD = {
  register: 0,
  deregister: 1,
  kv: 2,
  session: 3,
  tombstone: 5,
  coordinates: 6,
  preparedQuery: 7,
  txn: 8,
  autopilot: 9,
  /** Only in the log: snapshots with it are from before Consul 1.9, when intentions were objects of their own. */
  intention: 12,
  /** Changes of the certificate authority in the log; in snapshots its roots. */
  certificates: 13,
  configEntry: 22,
  featureGates: 45,
} as const;

export const SNAPSHOT_ONLY = { index: 16, virtualAddress: 32, freeVirtualAddress: FREE_ADDRESS } as const;

/** What Consul's servers work out from the rest, and what {@link SnapshotNotes} reads. These records have no rows of their own. */
const DERIVED: ReadonlySet<number> = new Set([
  SNAPSHOT_ONLY.index, // of each table
  21, // the number of issued certificates
  CHUNKING_STATE, // parts of incomplete requests, which only matter to the log after the snapshot
  30, // gateways of this datacenter, for others
  SYSTEM_METADATA,
  FREE_ADDRESS,
  CERTIFICATE_RECORD.provider,
  34, // names of services by kind
  38, // authorities of peered clusters, which send them again
  39, // their deletion
  41, // checksums of the log
]);

const UNSUPPORTED: Readonly<Record<number, string>> = {
  4: LEGACY_TOKENS,
  10: 'network areas',
  12: 'intentions',
  42: 'resources',
  44: 'usage reports',
};

/** Types from here on belong to Consul Enterprise. */
const ENTERPRISE_MIN = 64;
const OF_ENTERPRISE = 'objects of Consul Enterprise';

/** The name of what has no place here; undefined for what is not needed. */
export function unsupportedName(type: number): string | undefined {
  if (DERIVED.has(type)) return undefined;
  if (type >= ENTERPRISE_MIN) return OF_ENTERPRISE;
  return UNSUPPORTED[type] ?? `objects of the unknown type ${type}`;
}

/** The rows of a record; a text names an object that has no place here. */
export function rowsOf({ type, value, lastIndex }: ConsulRecord, keepsTenants = false): readonly Delta[] | string {
  if (!keepsTenants && isOfOtherTenant(value)) return OTHER_TENANTS;
  switch (type) {
    case RECORD.register:
      return registrationRows(value, lastIndex) ?? FROM_PEERS;
    case RECORD.kv: {
      const row = kvEntryOf(value);
      return row ? [{ table: 'kv', op: 'put', row }] : BINARY_KEYS;
    }
    case RECORD.session:
      return [{ table: 'sessions', op: 'put', row: sessionOf(value) }];
    case RECORD.tombstone:
      return [{ table: 'tombstones', op: 'put', row: tombstoneOf(value) }];
    case RECORD.coordinates:
      return coordinatesOf(value).map((row) => ({ table: 'coordinates', op: 'put', row }));
    case RECORD.preparedQuery:
      return [{ table: 'entries', op: 'put', row: queryOf(value) }];
    case RECORD.autopilot:
      return [{ table: 'settings', op: 'put', row: autopilotOf(value) }];
    case RECORD.configEntry: {
      const request = configEntryRequestOf(value, keepsTenants);
      return typeof request === 'string' ? request : [{ table: 'entries', op: 'put', row: request.row }];
    }
    case RECORD.featureGates: {
      const row = featureGatesOf(value);
      return row ? [{ table: 'settings', op: 'put', row }] : [];
    }
    case SNAPSHOT_ONLY.index: {
      const row = bootstrapOf(value);
      return row ? [{ table: 'settings', op: 'put', row }] : [];
    }
    case SNAPSHOT_ONLY.virtualAddress: {
      const rows = virtualAddressesOf(value);
      return typeof rows === 'string' ? rows : rows.map((row) => ({ table: 'entries', op: 'put', row }));
    }
    default:
      return entryRows(type, value) ?? unsupportedName(type) ?? [];
  }
}

const OBJECTS = new Map([...ACL_OBJECTS, ...CERTIFICATE_OBJECTS]);

/** Of objects that are entries here. Undefined: it is none of them. */
function entryRows(type: number, value: PackedValue): readonly Delta[] | string | undefined {
  const read = OBJECTS.get(type);
  if (!read) return undefined;
  const members = membersOf(value, 'Object');
  const entry = read(members) ?? [];
  if (typeof entry === 'string' || !('kind' in entry)) return entry;
  return [{ table: 'entries', op: 'put', row: { ...entry, session: '', ...indexesOf(members) } }];
}

export const BINARY_KEYS = 'keys that are not text';

/** Written as an entry of which only key and index are filled in. */
function tombstoneOf(value: PackedValue): Extract<Delta, { table: 'tombstones' }>['row'] {
  const entry = membersOf(value, 'Tombstone');
  return { key: qualify(tenantIn(entry), textOf(entry, 'Key')), index: indexOf(entry, 'ModifyIndex'), tree: false };
}

/** Rows and bytes of values that are collected before they are encoded. */
const ROWS_MAX = declareSize({ name: 'consul-data.collectedRows', default: 256, min: 2 });
const VALUE_BYTES_MAX = declareSize({ name: 'consul-data.collectedValueBytes', default: 256 * 1024, min: 256 });

/** Turns the records of Consul's state into chunks of rows like those of our own snapshots. */
export class ConsulRows {
  /** Numbers of objects that have no place here, by name. */
  readonly unsupported = new Map<string, number>();
  /** Parts of large requests that were incomplete when the snapshot was taken. */
  readonly begun: RequestPart[] = [];
  /** The namespaces and partitions that were created only because other rows belong to them. */
  inferred: readonly string[] = [];
  /** Whether the rows turn namespaces and partitions on. */
  hasTenants = false;
  private readonly tenants: SnapshotTenants | undefined;
  private readonly peerings = new ConsulPeerings();
  private readonly collected = new SnapshotNotes();
  private rows: Delta[] = [];
  private valueBytes = 0;

  /** @param isBeforeLog a log follows the snapshot, so other tenants are left out: see {@link OTHER_TENANTS} */
  constructor(
    private readonly use: (rows: Uint8Array) => void | Promise<void>,
    { isBeforeLog = false } = {},
  ) {
    this.tenants = isBeforeLog ? undefined : new SnapshotTenants();
  }

  /** Complete after the last record. */
  get notes(): ReplayNotes {
    return this.collected.notes;
  }

  add(record: ConsulRecord): void | Promise<void> {
    this.begun.push(...partsIn(record));
    if (record.type >= ENTERPRISE_MIN && this.tenants?.take(record)) return;
    const rows = this.peeringRows(record) ?? rowsOf(record, this.tenants !== undefined);
    if (typeof rows === 'string') return countUnsupported(this.unsupported, rows);
    this.tenants?.note(record, rows);
    this.collected.take(record, rows);
    for (const row of rows) {
      this.rows.push(row);
      if (row.table === 'kv') this.valueBytes += row.row.value.length;
    }
    if (ROWS_MAX.isReachedBy(this.rows.length) || VALUE_BYTES_MAX.isReachedBy(this.valueBytes)) return this.pass();
  }

  /** Gives out what is left, after the last record. */
  async flush(): Promise<void> {
    const { rows = [], inferred = [], unrecognized = 0 } = this.tenants?.finish() ?? {};
    for (const row of [...this.collected.rows(), ...rows]) this.rows.push({ table: 'entries', op: 'put', row });
    for (let count = 0; count < unrecognized; count++) countUnsupported(this.unsupported, OF_ENTERPRISE);
    this.inferred = inferred;
    this.hasTenants = rows.length > 0;
    await this.pass();
  }

  private peeringRows({ type, value }: ConsulRecord): readonly Delta[] | string | undefined {
    const rows = this.peerings.rowsOf(type, value);
    return !this.tenants && rows?.some((row) => !isDefaultTenant(tenantOfRow(row))) ? OTHER_TENANTS : rows;
  }

  private async pass(): Promise<void> {
    const { rows } = this;
    this.rows = [];
    this.valueBytes = 0;
    for (const chunk of encodeChunks(rows)) await this.use(chunk);
  }
}

export function countUnsupported(counts: Map<string, number>, name: string): void {
  if (name === FROM_PEERS) return;
  counts.set(name, (counts.get(name) ?? 0) + 1);
}

/** `network areas: 2, peerings: 14` */
export const listOfCounts = (counts: Iterable<readonly [string, number]>): string =>
  [...counts].map(([name, count]) => `${name}: ${count}`).join(', ');
