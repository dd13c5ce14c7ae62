/** Keeps the records of `tribune apply` from being written as ordinary keys, whatever the token and the interface. */
import { quoteGo } from '@tribune/http-api';
import { isRecordKey, RECORD_PREFIX, STAGED_KEY } from '@tribune/model';
import { mayConcernKeys, type EntrySetCommand } from '@tribune/state-store';
import { localName, type StoredName } from '@tribune/tenancy';
import { invalid, keyWritesOf, type Finding, type Write } from './write';

const PREFIX_BYTES = Buffer.from(RECORD_PREFIX);

/** Access control judges the records in a batch, and their deletion. */
export function recordRefusal(write: Write): Finding {
  const { kind, source } = write;
  if (source === 'leader') return undefined;
  if (kind === STAGED_KEY && !write.deletesEntry) return writeRefusal((write.command as EntrySetCommand).name);
  if (kind !== 'kv' && kind !== 'txn') return undefined;
  // The commands of other processes are decoded already, and most of the others need not be.
  if (source === 'process' && !mayConcernKeys(write.bytes, PREFIX_BYTES)) return undefined;
  for (const operation of keyWritesOf(write.command)) {
    const refusal = 'value' in operation ? writeRefusal(operation.key) : undefined;
    if (refusal) return refusal;
  }
  return undefined;
}

function writeRefusal(key: StoredName): Finding {
  if (!isRecordKey(key)) return undefined;
  return invalid(`${quoteGo(localName(key))} is reserved: only 'tribune apply' writes the keys below ${RECORD_PREFIX}`);
}
