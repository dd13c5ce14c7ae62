import { declareSize } from '@tribune/platform';
import { encodeDelta } from '../encoding/delta-codec';
import { TABLE_NAMES, type Tables } from '../tables/tables';
import type { Delta, TableName } from '../view/delta';

/**
 * Must be increased when the encoding of a row changes, so that servers of different versions do not report each other
 * as divergent.
 */
export const HASH_FORMAT = 2;

/** A step of {@link hashing} ends at one of these limits: some hundred microseconds of work. */
const ROWS_PER_STEP = declareSize({ name: 'state-store.hashedRowsPerStep', default: 256, min: 2 });
const BYTES_PER_STEP = declareSize({ name: 'state-store.hashedBytesPerStep', default: 256 * 1024, min: 512 });

/**
 * A hash of one table, or of all, that is equal on servers with equal rows. Two 32-bit FNV-1a hashes of the encoded
 * rows in key order: to detect diverged replicas, not to resist an attacker. Yields between steps, so that the caller
 * can do other work; it needs a clone of tables that change meanwhile.
 */
export function* hashing(tables: Tables, table?: TableName): Generator<void, string> {
  let low = 0x811c9dc5;
  let high = 0x9dc5811c;
  let rows = 0;
  let stepBytes = 0;
  for (const name of table === undefined ? TABLE_NAMES : [table]) {
    for (const row of tables.table(name).rows()) {
      const bytes = encodeDelta({ table: name, op: 'put', row } as Delta);
      for (let at = 0; at < bytes.length; at++) {
        const byte = bytes[at]!;
        low = Math.imul(low ^ byte, 0x01000193);
        high = Math.imul(high ^ byte ^ 0xa5, 0x01000193);
      }
      stepBytes += bytes.length;
      if (!ROWS_PER_STEP.isReachedBy(++rows) && !BYTES_PER_STEP.isReachedBy(stepBytes)) continue;
      rows = stepBytes = 0;
      yield;
    }
  }
  return hex(high) + hex(low);
}

export function hashNow(tables: Tables, table?: TableName): string {
  const steps = hashing(tables, table);
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}

function hex(word: number): string {
  return (word >>> 0).toString(16).padStart(8, '0');
}
