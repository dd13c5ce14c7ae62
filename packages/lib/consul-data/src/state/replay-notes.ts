import type { PackedMap } from '@tribune/formats/msgpack';
import { AUTHORITY_CONFIGURATION, CERTIFICATE_ROOT, LINKED_ADDRESSES, VIRTUAL_ADDRESS_POOL } from '@tribune/model';
import type { Delta, EntryRow } from '@tribune/state-store';
import type { ConsulRecord } from '../archive/consul-records';
import { CERTIFICATE_RECORD, providerOf, signerAmong, type Provider } from './consul-certificates';
import { membersOf, textOf } from './consul-json';
import { addressAt, offsetIn } from './consul-objects';
import { deletedPeeringIn } from './consul-peerings';

/** The parts of Consul's state that have no row here, but on which later requests of its log depend. */
export interface ReplayNotes {
  /** The records of the built-in CA. During a rotation, and after one that has failed, there are several. */
  readonly providers?: readonly Provider[];
  /** The virtual address that was released last. Consul assigns it next, and forgets the earlier ones. */
  readonly freeAddress?: string | undefined;
  /** The names of the peerings whose deletion has begun. */
  readonly deletedPeerings?: readonly string[];
  /** The secret with which the servers of the datacenter authenticate to each other. */
  readonly serverToken?: string;
}

export const SYSTEM_METADATA = 31;
export const FREE_ADDRESS = 33;

/** The entries that stand for Consul's switches for virtual addresses, by the keys of those. */
const SWITCHES = new Map([
  ['virtual-ips', { ...VIRTUAL_ADDRESS_POOL, value: '0' }],
  ['virtual-ips-term-gateway', { ...LINKED_ADDRESSES, value: '{}' }],
]);

export const switchIn = (metadata: PackedMap): Pick<EntryRow, 'kind' | 'name' | 'value'> | undefined =>
  SWITCHES.get(textOf(metadata, 'Key'));

export const notesIn = (metadata: PackedMap): ReplayNotes =>
  textOf(metadata, 'Key') === 'server-management-token' ? { serverToken: textOf(metadata, 'Value') } : {};

/** Collects the notes of a snapshot, and the rows that depend on several of its records. */
export class SnapshotNotes {
  notes: ReplayNotes = { providers: [] };
  private readonly switches = new Map<string, EntryRow>();
  private readonly authorityRows: EntryRow[] = [];

  /** `rows` are those that the record has become. */
  take({ type, value, lastIndex }: ConsulRecord, rows: readonly Delta[]): void {
    const { providers = [], deletedPeerings = [] } = this.notes;
    for (const { table, row } of rows)
      if (table === 'entries' && [CERTIFICATE_ROOT, AUTHORITY_CONFIGURATION.kind].includes(row.kind))
        this.authorityRows.push(row);
    if (type === CERTIFICATE_RECORD.provider)
      this.note({ providers: [...providers, providerOf(membersOf(value, 'CAConsulProviderState'))] });
    if (type === SYSTEM_METADATA) this.takeMetadata(membersOf(value, 'SystemMetadata'), lastIndex);
    if (type === FREE_ADDRESS) this.takeAddress(membersOf(value, 'FreeVirtualIP'), lastIndex);
    const deleted = deletedPeeringIn(type, value);
    if (deleted !== undefined) this.note({ deletedPeerings: [...deletedPeerings, deleted] });
  }

  /** Returns the rows, after the last record. */
  rows(): readonly EntryRow[] {
    const signer = signerAmong(this.notes.providers ?? [], this.authorityRows);
    return [...this.switches.values(), ...(signer ? [signer] : [])];
  }

  private takeMetadata(metadata: PackedMap, lastIndex: number): void {
    const entry = switchIn(metadata);
    if (entry && !this.switches.has(entry.name)) this.keep(entry, lastIndex);
    this.note(notesIn(metadata));
  }

  private takeAddress(address: PackedMap, lastIndex: number): void {
    const offset = offsetIn(address);
    if (address.get('IsCounter') === true) this.keep({ ...VIRTUAL_ADDRESS_POOL, value: String(offset) }, lastIndex);
    else this.note({ freeAddress: addressAt(offset) });
  }

  private keep(entry: Pick<EntryRow, 'kind' | 'name' | 'value'>, index: number): void {
    this.switches.set(entry.name, { ...entry, session: '', createIndex: index, modifyIndex: index });
  }

  private note(changed: ReplayNotes): void {
    this.notes = { ...this.notes, ...changed };
  }
}
