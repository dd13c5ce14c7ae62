/** More seeds: `npm run sim -- --snapshots 100`. */
import { SNAPSHOT_FAULTS, surveySnapshotFaults } from './snapshot-faults';

const SEED = 1;

it.each(SNAPSHOT_FAULTS)(
  'a snapshot is installed completely despite a fault at each chunk: %s',
  async (fault) => {
    const { chunks, injected, resumed, problems } = await surveySnapshotFaults(SEED, fault);
    expect(problems).toEqual([]);
    expect(chunks).toBeGreaterThanOrEqual(20);
    expect(injected).toBe(chunks);
    // After a closed connection the transfer continues; at the first chunk there is nothing to continue.
    if (fault === 'closed connection') expect(resumed).toBe(chunks - 1);
  },
  240_000,
);
