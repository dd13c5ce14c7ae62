import { MemoryDatabase } from '@tribune/journal/testing';
import { systemClock } from '@tribune/platform';
import { harness } from '@tribune/state-store/testing';
import { simJournal } from '../world/sim-journal';
import { journalDifference } from './journal-replay';

/** Writes three values and deletes one; `isLost` tells which of these four changes the journal does not get. */
async function differenceWithout(isLost: (change: number) => boolean): Promise<string | undefined> {
  const store = harness();
  const journal = simJournal(new MemoryDatabase(), systemClock, () => []);
  await journal.start();
  const steps = [
    () => store.set('a', '1'),
    () => store.set('b', '1'),
    () => store.set('a', '2'),
    () => store.kv({ verb: 'delete', key: 'b' }),
  ];
  steps.forEach((step, at) => {
    step();
    const { revision, last } = store;
    if (!isLost(at)) journal.add({ revision, deltas: last.deltas, appliedMs: 1, bytes: 0 });
  });
  const difference = await journalDifference(journal, store.tables);
  await journal.stop();
  return difference;
}

test('a complete journal gives the state', async () => {
  expect(await differenceWithout(() => false)).toBeUndefined();
});

test.each([
  [2, 'the journal has another row in kv than the state'],
  [3, 'the journal has another row in kv than the state'],
])('without change %d there is a difference', async (lost, difference) => {
  expect(await differenceWithout((at) => at === lost)).toBe(difference);
});

test('a key that is only in the state is a difference', async () => {
  expect(await differenceWithout((at) => at === 0 || at === 2)).toBe('rows of kv are not in the journal');
});
