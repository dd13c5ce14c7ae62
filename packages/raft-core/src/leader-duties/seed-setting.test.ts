import { DutyWorld } from '../testing/duty-world';
import { SeedSetting } from './seed-setting';

test('a setting is stored once, and never replaces the stored one', async () => {
  const world = new DutyWorld();
  const seed = (value: string): void => new SeedSetting({ name: 'x', value }, world.collaborators).begin();
  seed('1');
  await world.settle(1_000);
  seed('2');
  await world.settle(1_000);
  expect(world.machine.view.tables.settings.get('x')?.value).toBe('1');
});
