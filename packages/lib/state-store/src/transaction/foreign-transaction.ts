import { applyCommand } from '../commands/apply';
import type { Command, TableCommand } from '../commands/command';
import { decodeCommand, encodeCommand } from '../encoding/command-codec';
import { entryIndexName } from '../tables/indexes';
import type { EntryRow } from '../view/delta';
import { Transaction } from './transaction';

/** The writes of one entry in another program's log. Where that program's rules differ from a command's, it writes rows itself. */
export class ForeignTransaction extends Transaction {
  /** Returns the error message if the command has failed. Only its own writes are then undone. */
  run(command: Command): string | undefined {
    const inner = new Transaction(this.tables, this.index);
    // The copy keeps no reference to the buffers of the log.
    const outcome = applyCommand(inner, decodeCommand(encodeCommand(command)) as TableCommand);
    for (const delta of inner.deltas) this.deltas.push(delta);
    if (outcome.kind === 'txn') return outcome.errors[0]?.what;
    return outcome.kind === 'error' ? outcome.message : undefined;
  }

  /** Stores an entry as it is, with no effect on other rows. */
  putEntry(row: EntryRow): void {
    this.put('entries', row);
    this.touch(entryIndexName(row.kind));
  }

  /** Removes an entry, with no effect on other rows. */
  removeEntry(row: EntryRow): void {
    this.remove('entries', row);
    this.touch(entryIndexName(row.kind));
  }
}
