import { DutyWorld } from '../testing/duty-world';
import { SeedEntries } from './seed-entries';

test('configured entries are stored once, and never replace stored ones', async () => {
  const world = new DutyWorld();
  const entry = (name: string, value: string) => ({ kind: 'service-defaults', name, value });
  const duty = new SeedEntries(() => [entry('web', '1'), entry('db', '2')], world.collaborators);
  duty.begin();
  await world.settle(1_000);
  const values = () =>
    world.machine.view.tables.entries.ofKind('service-defaults').map(({ name, value }) => [name, value]);
  expect(values()).toEqual([
    ['db', '2'],
    ['web', '1'],
  ]);
  duty.end();
  new SeedEntries(() => [entry('web', '3')], world.collaborators).begin();
  await world.settle(1_000);
  expect(values()).toContainEqual(['web', '1']);
});
