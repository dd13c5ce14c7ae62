import type { MemoryAmount } from '@tribune/platform';
import type { ReadTable } from '../tables/table';
import type { ReadTables } from '../tables/tables';
import type { Delta } from '../view/delta';
import { equalRowIn } from './shared-row';

/** These are V8's smallest sizes for a pointer and for the head of an object. */
const [MEMBER_BYTES, OBJECT_BYTES] = [8, 24];
/** A key has its row and the head of its name, and a value that is not empty has an object of its own. */
const [KEY_ROW_BYTES, VALUE_OBJECT_BYTES] = [96, 88];
/** The heads of a row's strings and its keys in the indexes take at least this much. */
const INDEXED_BYTES: Partial<Record<Delta['table'], number>> = { nodes: 56, services: 104, checks: 224 };

/** Adds up the memory that the rows of a backup need beside the present ones. It never says too much, so it can justify a refusal. */
export class LeastMemory implements MemoryAmount {
  heapBytes = 0;
  bufferBytes = 0;

  add(deltas: readonly Delta[], present: ReadTables): void {
    for (const delta of deltas) {
      this.heapBytes += MEMBER_BYTES;
      if (!equalRowIn(present[delta.table] as ReadTable<object>, delta.row)) this.addRow(delta);
    }
  }

  private addRow({ table, row }: Delta): void {
    if (table === 'kv') {
      this.heapBytes += KEY_ROW_BYTES + row.key.length + (row.value.length > 0 ? VALUE_OBJECT_BYTES : 0);
      this.bufferBytes += row.value.length;
    } else {
      this.heapBytes += INDEXED_BYTES[table] ?? 0;
      // A check shares the tags of its instance.
      this.heapBytes += leastBytesOf(table === 'checks' ? { ...row, serviceTags: null } : row);
    }
  }
}

/** The names of members do not count, because objects share them. */
function leastBytesOf(value: unknown): number {
  if (typeof value === 'string') return value.length;
  if (typeof value !== 'object' || value === null) return 0;
  return Object.values(value).reduce((sum: number, member) => sum + MEMBER_BYTES + leastBytesOf(member), OBJECT_BYTES);
}
