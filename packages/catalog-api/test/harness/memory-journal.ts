import { NO_ACCESS_CONTROL, type AccessControl, type LocalAccessControl } from '@tribune/acl';
import { Journal, journalDefaults, type JournalOptions } from '@tribune/journal';
import { MemoryDatabase } from '@tribune/journal/testing';
import { Metrics, silentLogger, systemClock } from '@tribune/platform';
import { tenantHistory } from '@tribune/state-store';
import type { LocalState } from '@tribune/testkit';

/** A journal without a disk, which gets all changes of the state from now on. */
export async function memoryJournal(
  state: LocalState,
  access: AccessControl = NO_ACCESS_CONTROL,
  options: JournalOptions = journalDefaults,
): Promise<Journal> {
  const journal = new Journal(options, {
    open: async () => new MemoryDatabase(),
    // Everything is in this process, so no token has to be asked for elsewhere.
    access: access as LocalAccessControl,
    tenantHistory: (tenant) => tenantHistory(state.view.tables, tenant),
    clock: systemClock,
    logger: silentLogger,
    metrics: new Metrics(),
  });
  await journal.start();
  state.onApplied = (revision, { deltas, stamp }) =>
    journal.add({ revision, deltas, stamp, appliedMs: systemClock.wallMs(), bytes: 0 });
  return journal;
}
