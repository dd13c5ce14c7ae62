/**
 * Seals the records that `tribune apply` writes. Any other write of such a key is admitted like that of an ordinary key, and gets no
 * seal. A missing or outdated seal can only take authority away, so no order of writes makes a forged record count.
 */
import { isRecordKey, RECORD_PREFIX, SEALS_REQUIRED, type KvEntry } from '@tribune/model';
import {
  encodeCommand,
  isSealed,
  mayConcernKeys,
  orphanedSeals,
  recordRows,
  requiresSeals,
  sealOf,
  type BatchCommand,
  type EntryCommand,
  type KvOperation,
  type ReadTables,
} from '@tribune/state-store';
import { localName } from '@tribune/tenancy';
import { invalid, keyWritesOf, recordWritesOf, type Finding, type Write } from './write';

const PREFIX_BYTES = Buffer.from(RECORD_PREFIX);
/** The seal of a deleted record stays, so that a copy of that record is recognized when it is imported. */
const ORPHANS_MAX = 1_000;
const SEALS_PER_STEP = 32;
const NONE: readonly EntryCommand[] = [];

/** Returns the next entries that the leader must store before this ordinary write, so that earlier records keep their authority. */
export function sealsBefore(write: Write, tables: ReadTables): readonly EntryCommand[] {
  const { kind, source } = write;
  if (kind !== 'kv' && kind !== 'txn') return NONE;
  // The commands of other processes are decoded already, and most of the others need not be.
  if (source === 'process' && !mayConcernKeys(write.bytes, PREFIX_BYTES)) return NONE;
  const operations = keyWritesOf(write.command);
  if (!operations.some(reachesRecords) || requiresSeals(tables)) return NONE;
  const unsealed = firstUnsealed(tables);
  if (unsealed.length > 0) return unsealed.map((row) => sealOf(tables, row));
  const storesRecord = operations.some((operation) => 'value' in operation && isRecordKey(operation.key));
  return storesRecord ? [{ type: 'entry-set', ...SEALS_REQUIRED, value: '{}' }] : NONE;
}

const reachesRecords = ({ verb, key }: KvOperation): boolean =>
  isRecordKey(key) || (verb === 'delete-tree' && RECORD_PREFIX.startsWith(localName(key)));

function firstUnsealed(tables: ReadTables): readonly KvEntry[] {
  const rows: KvEntry[] = [];
  for (const row of recordRows(tables)) if (!isSealed(tables, row) && rows.push(row) === SEALS_PER_STEP) break;
  return rows;
}

export const batchRefusal = ({ command }: Write): Finding =>
  recordWritesOf(command as BatchCommand).length > 1
    ? invalid('a batch writes the record of only one directory')
    : undefined;

/** Returns an admitted batch as it enters the log, with the seal of its record. */
export function sealedBatch(write: Write, tables: ReadTables): Uint8Array {
  const batch = write.command as BatchCommand;
  const [record] = recordWritesOf(batch);
  if (!record) return write.bytes;
  const seal = sealOf(tables, record);
  const surplus = seal.cas === 0 ? orphanedSeals(tables).slice(ORPHANS_MAX).slice(-SEALS_PER_STEP) : [];
  const deletions = surplus.map(({ kind, name }) => ({ type: 'entry-delete', kind, name }) as const);
  return encodeCommand({ ...batch, entries: [...batch.entries, seal, ...deletions] });
}
