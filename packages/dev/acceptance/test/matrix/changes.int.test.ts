// Every blocking route is watched while objects of every kind are created, changed and deleted.
import { checkChangedBodies } from './checks/changed-bodies';
import { reporting } from './checks/report';
import { World } from './fixture/world';

describe.each([false, true])('with tenancy: %s', (hasTenants) => {
  const world = new World();
  beforeAll(async () => {
    await world.start();
    if (hasTenants) await world.switchTenancy(true);
  });
  afterAll(() => world.stop());

  test('a changed body has a higher index, and reaches a query that waits', () =>
    reporting((report) => checkChangedBodies(world, report)));
});
