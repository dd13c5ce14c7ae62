import { NO_ACCESS_CONTROL } from '@tribune/acl';
import { Journal, journalDefaults, type OtherServer } from '@tribune/journal';
import type { MemoryDatabase } from '@tribune/journal/testing';
import { Metrics, silentLogger, type Clock } from '@tribune/platform';

/** Nothing is removed: the whole history is compared with the state. */
const OPTIONS = { ...journalDefaults, retentionMs: 1e15, versionsMax: 1e9 };

/** The production journal on a simulated disk. `others` are asked without the network, whose faults Raft has to cope with. */
export const simJournal = (disk: MemoryDatabase, clock: Clock, others: () => readonly OtherServer[]): Journal =>
  new Journal(OPTIONS, {
    open: async () => disk,
    ...{ access: NO_ACCESS_CONTROL, clock, logger: silentLogger, metrics: new Metrics(), others },
  });
