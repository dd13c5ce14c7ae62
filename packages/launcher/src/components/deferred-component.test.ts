import { SimClock } from '@tribune/testkit';
import { DeferredComponent } from './deferred-component';

function setUp(isMet) {
  const world = { isMet, clock: new SimClock(), info: jest.fn(), start: jest.fn(async () => undefined) };
  const component = new DeferredComponent(
    { name: 'xds', start: world.start, stop: async () => undefined },
    { description: 'there is a leader', isMet: () => world.isMet },
    { clock: world.clock, logger: { info: world.info } },
  );
  return { world, component };
}

test('a component whose precondition is met starts immediately', async () => {
  const { world, component } = setUp(true);
  const failed = () => undefined;
  await component.start(failed);
  expect(world.start.mock.calls).toEqual([[failed]]);
  expect(world.info).not.toHaveBeenCalled();
});

test('otherwise it logs once what it waits for, and starts when that is there', async () => {
  const { world, component } = setUp(false);
  const started = component.start(() => undefined);
  await world.clock.elapse(1_000);
  expect(world.start).not.toHaveBeenCalled();
  world.isMet = true;
  await world.clock.elapse(20);
  await started;
  expect(world.start).toHaveBeenCalledTimes(1);
  expect(world.info.mock.calls).toEqual([[expect.any(String), { component: 'xds', until: 'there is a leader' }]]);
});

test('a stop ends the wait, and the component does not start afterwards', async () => {
  const { world, component } = setUp(false);
  const started = component.start(() => undefined);
  await component.stop();
  world.isMet = true;
  await started;
  expect(world.start).not.toHaveBeenCalled();
});
