import type { Journal } from '@tribune/journal';
import { decodeChange, encodeChange, Tables, type Change, type ReadTables } from '@tribune/state-store';

const PAGE = 1_000;
/** The tables whose rows are recorded without exception in a simulation. */
const COMPARED = ['kv', 'sessions', 'nodes'] as const;

/** How the state differs from what the journal says; undefined if it does not. Both must be of the same revision. */
export async function journalDifference(journal: Journal, state: ReadTables): Promise<string | undefined> {
  const replayed = new Tables();
  const deleted = new Tables();
  let completeAfter = 0;
  let timeMs = 0;
  for (let cursor: string | undefined; ;) {
    const page = await journal.read({ order: 'oldestFirst', limit: PAGE, cursor });
    completeAfter = page.completeAfter;
    for (const { change, ...entry } of page.entries) {
      if (entry.timeMs < timeMs) return `the journal goes back in time at revision ${entry.revision}`;
      timeMs = entry.timeMs;
      // What is older has a gap behind it.
      if (entry.revision > completeAfter) replay(decodeChange(change), replayed, deleted);
    }
    if (!page.next) break;
    cursor = page.next;
  }
  return differenceOf(replayed, deleted, state, completeAfter === 0);
}

function replay({ table, op, row }: Change, replayed: Tables, deleted: Tables): void {
  const [into, from] = op === 'put' ? [replayed, deleted] : [deleted, replayed];
  into.table(table).put(row);
  from.table(table).remove(row);
}

function differenceOf(
  replayed: ReadTables,
  deleted: ReadTables,
  state: ReadTables,
  isComplete: boolean,
): string | undefined {
  for (const table of COMPARED) {
    const [put, gone, present] = [replayed[table], deleted[table], state[table]] as readonly ReadTables['kv'][];
    const bytes = (row: object | undefined): string =>
      row ? Buffer.from(encodeChange({ table, op: 'put', row } as Change)).toString('hex') : 'nothing';
    for (const row of put!.rows())
      if (bytes(row) !== bytes(present!.find(row))) return `the journal has another row in ${table} than the state`;
    for (const row of gone!.rows()) if (present!.find(row)) return `the journal has deleted a row of ${table}`;
    if (isComplete && put!.size !== present!.size) return `rows of ${table} are not in the journal`;
  }
  return undefined;
}
