import { TENANCY } from '@tribune/model';
import { encodeCommand, StateMachine } from '@tribune/state-store';
import { SimClock } from '@tribune/testkit';
import { TenancySwitch } from './tenancy-switch';

let tenancy;
afterEach(() => tenancy.stop());

async function start(isRemembered, more = {}) {
  const [machine, clock] = [new StateMachine(), new SimClock()];
  const world = { machine, clock, isRemembered, fence: { kind: 'noLeader' }, fences: 0 };
  const state = { readFence: () => (world.fences++, world.fence) };
  const memory = { read: () => world.isRemembered, write: (isEnabled) => (world.isRemembered = isEnabled) };
  tenancy = new TenancySwitch({ view: machine.view, state, clock, memory, ...more });
  await tenancy.start();
  world.apply = (type) => machine.apply(machine.revision + 1, encodeCommand({ type, ...TENANCY, value: '{}' }));
  return world;
}

test('it follows the view and is remembered, without asking the leader', async () => {
  const world = await start(false);
  const seen = [];
  tenancy.follow(() => seen.push([tenancy.hasTenants, world.isRemembered]));
  world.apply('entry-set');
  world.apply('entry-delete');
  await world.clock.elapse(10_000);
  expect(seen).toEqual([
    [true, true],
    [false, false],
  ]);
  expect(world.fences).toBe(0);
});

test('after a restart it stays on until a current view says otherwise', async () => {
  const world = await start(true);
  await world.clock.elapse(10_000);
  world.fence = { kind: 'confirmed', revision: 5 };
  await world.clock.elapse(1_000);
  expect(tenancy.hasTenants).toBe(true);
  world.machine.skipTo(5);
  await world.clock.elapse(0);
  expect([tenancy.hasTenants, world.isRemembered]).toEqual([false, false]);
});

test('a confirmation waits for the view, but not for ever', async () => {
  const world = await start(false);
  world.fence = { kind: 'confirmed', revision: 1 };
  const results = [];
  void tenancy.confirm().then(() => results.push(tenancy.hasTenants));
  await world.clock.elapse(2_000);
  void tenancy.confirm().then(() => results.push(tenancy.hasTenants));
  await world.clock.elapse(100);
  world.apply('entry-set');
  await world.clock.elapse(0);
  expect(results).toEqual([false, true]);
});

test('a confirmation waits for the leader to turn on a switch that the configuration asks for', async () => {
  const world = await start(false, { isExpected: true });
  world.fence = { kind: 'confirmed', revision: 0 };
  const confirmed = tenancy.confirm().then(() => tenancy.hasTenants);
  await world.clock.elapse(500);
  world.apply('entry-set');
  expect(await confirmed).toBe(true);
});

test('it is always on in a partition', async () => {
  await start(false, { isAlwaysOn: true });
  expect(tenancy.hasTenants).toBe(true);
});
