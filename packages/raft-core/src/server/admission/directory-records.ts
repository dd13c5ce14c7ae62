/** Keeps the records of `tribune apply` from being written as ordinary keys, whatever the token and the interface. */
import { quoteGo } from '@tribune/http-api';
import { isRecordKey, RECORD_PREFIX, STAGED_KEY } from '@tribune/model';
import { mayConcernKeys, type EntrySetCommand, type KvOperation, type ReadTables } from '@tribune/state-store';
import { localName, qualifyLike, type StoredName } from '@tribune/tenancy';
import { invalid, keyWritesOf, type Finding, type Write } from './write';

const PREFIX_BYTES = Buffer.from(RECORD_PREFIX);

/** Access control judges the records in a batch, and the deletion of a single one. */
export function recordRefusal(write: Write, tables: ReadTables): Finding {
  const { kind, source } = write;
  if (source === 'leader') return undefined;
  if (kind === STAGED_KEY && !write.deletesEntry) return writeRefusal((write.command as EntrySetCommand).name);
  if (kind !== 'kv' && kind !== 'txn') return undefined;
  // The commands of other processes are decoded already, and most of the others need not be.
  if (source === 'process' && !mayConcernKeys(write.bytes, PREFIX_BYTES)) return undefined;
  for (const operation of keyWritesOf(write.command)) {
    const refusal = operationRefusal(operation, tables);
    if (refusal) return refusal;
  }
  return undefined;
}

function operationRefusal(operation: KvOperation, tables: ReadTables): Finding {
  if (operation.verb === 'delete-tree') return treeRefusal(operation.key, tables);
  return 'value' in operation ? writeRefusal(operation.key) : undefined;
}

function writeRefusal(key: StoredName): Finding {
  if (!isRecordKey(key)) return undefined;
  return invalid(`${quoteGo(localName(key))} is reserved: only 'tribune apply' writes the keys below ${RECORD_PREFIX}`);
}

function treeRefusal(prefix: StoredName, { kv }: ReadTables): Finding {
  const coversAll = RECORD_PREFIX.startsWith(localName(prefix));
  if (!coversAll && !isRecordKey(prefix)) return undefined;
  if (kv.withPrefix(coversAll ? qualifyLike(prefix, RECORD_PREFIX) : prefix).length === 0) return undefined;
  return invalid(
    `a recursive delete cannot remove the records of 'tribune apply' below ${RECORD_PREFIX}: delete each of them by its name first`,
  );
}
