import { harness } from '@tribune/state-store/testing';
import { refusingEarly } from './restore-command';

test('an undo is refused at the first key too many, and keys that stay as they are do not count', () => {
  const state = harness();
  for (const key of ['m/a', 'm/same', 'm/written', 'm/deleted']) state.set(key, 'old');
  const entry = state.entry('m/a');
  state.kv({ verb: 'delete-tree', key: 'm/' });
  const undone = state.revision;
  for (const key of ['m/written', 'm/deleted']) state.set(key, 'new');
  state.set('m/same', 'old');
  state.kv({ verb: 'delete', key: 'm/deleted' });
  const found = refusingEarly('m/');
  const find = (key: string, isKnown = true) => found(key, { entry, isKnown }, state.tables, undone);
  for (let i = 0; i < 16_384; i++) find(`m/${i}`);
  for (const key of ['m/same', 'm/written', 'm/deleted']) find(key);
  find('m/unknown', false);
  expect(() => find('m/a')).toThrow(/^At least 16385 keys below "m\/" are different/);
});
