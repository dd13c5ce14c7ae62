import type { StoredName } from '@tribune/tenancy';
import { FROM_CONFIGURATION, type DutyCollaborators } from './duty';
import { RetriedDuty } from './retried-duty';

export interface SeedEntry {
  readonly kind: string;
  readonly name: StoredName;
  /** JSON text. */
  readonly value: string;
}

/** Stores the first entries of a datacenter, such as those of the configuration files, as far as there are none with their names. */
export class SeedEntries extends RetriedDuty {
  readonly name = 'seed-entries';

  constructor(
    private readonly configured: () => readonly SeedEntry[],
    duty: DutyCollaborators,
  ) {
    super(duty);
  }

  protected async attempt(isOver: () => boolean): Promise<string | undefined> {
    const { view, propose } = this.duty;
    const missing = this.configured().filter(({ kind, name }) => !view.tables.entries.get(kind, name));
    for (const entry of missing) {
      if (isOver()) return undefined;
      const result = await propose({ type: 'entry-set', ...entry, cas: 0 }, FROM_CONFIGURATION);
      if (result.kind !== 'applied') return result.reason;
    }
    return undefined;
  }
}
