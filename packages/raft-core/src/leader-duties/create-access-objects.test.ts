import { ACL_KINDS } from '@tribune/model';
import { systemRandom } from '@tribune/platform';
import { DutyWorld } from '../testing/duty-world';
import { CreateAccessObjects } from './create-access-objects';

const SECRET = '00000000-0000-4000-8000-000000000001';

test.each([
  ['nothing', () => false],
  ['the entries', ({ type }) => type === 'entry-set'],
  ['the settings', ({ type }) => type === 'setting'],
])('the initial management token exists once if the first leader has lost %s', async (_, isLost) => {
  const world = new DutyWorld();
  const lead = async (propose) => {
    const collaborators = { ...world.collaborators, propose, random: systemRandom, isSecondary: false };
    const duty = new CreateAccessObjects(SECRET, collaborators);
    duty.begin();
    await world.settle(500);
    duty.end();
  };
  const tokens = () =>
    world.machine.view.tables.entries.ofKind(ACL_KINDS.token).filter(({ value }) => value.includes(SECRET));
  const { propose } = world.collaborators;
  await lead(async (command) => (isLost(command) ? { kind: 'failed', reason: 'noLeader' } : propose(command)));
  await lead(propose);
  expect(tokens()).toHaveLength(1);
  await propose({ type: 'entry-delete', kind: ACL_KINDS.token, name: tokens()[0].name });
  await lead(propose);
  expect(tokens()).toEqual([]);
});
