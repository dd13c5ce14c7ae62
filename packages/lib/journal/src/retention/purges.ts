import { declareSize, type Logger } from '@tribune/platform';
import { displayName, type StoredName } from '@tribune/tenancy';
import { entityNamed, placeIn, recordsUnder } from '../format/keys';
import type { Store } from '../store/store';

/** The changes of the keys below a prefix are not kept, up to and including a revision. */
export interface Purge {
  readonly prefix: StoredName;
  /** `Infinity` for a prefix that is never recorded. */
  readonly throughRevision: number;
}

/** Records removed at once. */
const STEP = declareSize({ name: 'journal.purgedRecords', default: 256, min: 1 });

/** The last revision for which a key, or every key below a prefix, has no history. It is 0 if nothing was purged. */
export const purgedThrough = (purges: readonly Purge[], key: string): number =>
  Math.max(0, ...purges.filter(({ prefix }) => key.startsWith(prefix)).map((purge) => purge.throughRevision));

/** Erases purged changes from the disk. Readers do not wait for that: they leave such changes out at once. */
export class Purger {
  private done = new Set<string>();

  constructor(
    private readonly store: Store,
    private readonly purges: () => readonly Purge[],
    private readonly logger: Logger,
  ) {}

  /** Each purge is carried out once after a start, as soon as the changes before it are recorded. */
  async apply(): Promise<void> {
    const done = new Set<string>();
    for (const purge of this.purges()) {
      const { prefix, throughRevision } = purge;
      if (throughRevision > this.store.state.through && throughRevision < Infinity) continue;
      const name = `${throughRevision} ${prefix}`;
      if (!this.done.has(name)) await this.erase(purge);
      done.add(name);
    }
    this.done = done;
  }

  private async erase({ prefix, throughRevision }: Purge): Promise<void> {
    const { store } = this;
    const range = recordsUnder(entityNamed({ of: 'keyPrefix', name: prefix }));
    let changes = 0;
    for await (const step of store.database.scan(range, STEP.value)) {
      STEP.observe(step.length);
      const records = step.filter(([key]) => placeIn(key).revision <= throughRevision);
      if (records.length === 0) continue;
      // A value and its deletion that reach a file together both stay in it. So the values go there first.
      if (changes === 0) await store.database.compact(range);
      await store.removeRecords(records);
      changes += records.length;
    }
    if (changes === 0) return;
    // LevelDB keeps deleted values in its files until it compacts them.
    await store.database.compact(range);
    this.logger.info('purged the history of keys', { prefix: displayName(prefix), changes });
  }
}
