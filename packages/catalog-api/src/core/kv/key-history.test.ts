import { journalDefaults } from '@tribune/journal';
import { seededRandom, systemClock } from '@tribune/platform';
import { Fence, LeaderHold } from '@tribune/replica';
import { LocalState } from '@tribune/testkit';
import { memoryJournal } from '../../../test/harness/memory-journal';
import { httpErrorOf } from '../../http/http-error';
import { KeyHistory } from './key-history';

const READER = { token: '' };

/** The first write has revision 2. */
async function scene(versionsMax = 50) {
  const state = new LocalState(systemClock);
  const journal = await memoryJournal(state, undefined, { ...journalDefaults, versionsMax });
  const fence = new Fence(state, state.view, new LeaderHold(systemClock, seededRandom(1), { leaderHoldMs: 0 }));
  const history = new KeyHistory(fence, journal);
  const set = (key: string, value: string): void =>
    void state.apply({ type: 'kv', operation: { verb: 'set', key, value: Buffer.from(value), flags: 0n } });
  const remove = (key: string): void => void state.apply({ type: 'kv', operation: { verb: 'delete', key } });
  const valueAt = async (key: string, revision: number): Promise<string | undefined> => {
    const entry = await history.entryAt(key, { revision }, READER);
    return entry && Buffer.from(entry.value).toString();
  };
  return { state, journal, history, set, remove, valueAt };
}

test('what is older than the journal is known as far as it follows from what came later', async () => {
  const { state, journal, history, set, remove, valueAt } = await scene();
  const record = state.onApplied;
  state.onApplied = () => undefined;
  set('same', 'one');
  set('changed', 'one');
  set('gone', 'one');
  remove('gone');
  journal.skipTo(5);
  state.onApplied = record;
  set('changed', 'two');
  expect([await valueAt('same', 3), await valueAt('changed', 3), await valueAt('gone', 5)]).toEqual([
    'one',
    'one',
    undefined,
  ]);
  for (const unknown of [
    valueAt('gone', 4),
    valueAt('same', 1),
    history.since({ name: '', isPrefix: true }, { revision: 4 }, READER),
  ])
    await expect(unknown).rejects.toMatchObject({ code: 'NOT_KEPT' });
  const error: unknown = await valueAt('gone', 4).catch((thrown: unknown) => thrown);
  expect(httpErrorOf(error)).toMatchObject({
    message: expect.stringContaining('the journal begins after'),
    status: 410,
  });
});

test('a version that was removed for the number of newer ones is never confused with another', async () => {
  // With a limit of 1, versions are counted after each change.
  const { history, set, remove, valueAt } = await scene(1);
  set('a', 'one');
  remove('a');
  for (const value of ['two', 'three', 'four']) set('a', value);
  await history.versions('a', { limit: 1 }, READER);
  set('a', 'five');
  expect([await valueAt('a', 6), await valueAt('a', 7)]).toEqual(['four', 'five']);
  for (const revision of [2, 3, 4]) await expect(valueAt('a', revision)).rejects.toMatchObject({ code: 'NOT_KEPT' });
  const { changed } = await history.since({ name: '', isPrefix: true }, { revision: 2 }, READER);
  expect(changed.get('a')).toMatchObject({ isKnown: false });
});

test('a key that was deleted and created again has no gap in its past', async () => {
  const { history, set, remove, valueAt } = await scene(2);
  set('a', 'one');
  remove('a');
  set('a', 'two');
  set('a', 'three');
  await history.versions('a', { limit: 1 }, READER);
  expect([await valueAt('a', 2), await valueAt('a', 3), await valueAt('a', 4)]).toEqual(['one', undefined, 'two']);
});

test('a value from before a restored backup is never taken for that of a later time', async () => {
  const { state, set, remove, valueAt } = await scene(3);
  set('changed', 'saved');
  set('deleted', 'saved');
  const [rows] = state.machine.snapshot().chunks();
  set('changed', 'later');
  remove('deleted');
  const before = state.machine.revision;
  state.apply({ type: 'restore-begin', id: 'r' });
  state.apply({ type: 'restore-chunk', id: 'r', sequence: 0, rows: rows! });
  state.apply({ type: 'restore-commit', id: 'r', chunks: 1 });
  const found = async (key: string) => (await valueAt(key, before).catch(() => 'unknown')) ?? 'none';
  for (let i = 0; i < 20; i++) {
    for (const key of ['changed', 'deleted']) set(key, String(i));
    expect(['later', 'unknown']).toContain(await found('changed'));
    expect(['none', 'unknown']).toContain(await found('deleted'));
  }
  expect([await found('changed'), await found('deleted')]).toEqual(['unknown', 'unknown']);
});
