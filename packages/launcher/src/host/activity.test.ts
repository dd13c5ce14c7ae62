import { ActivityMeter } from './activity';

const IDLE = { utilization: 0.02, cpuShare: 0.02, ioEvents: 15 };

function during(meter, checks, load = {}) {
  return [...new Set(Array.from({ length: checks }, () => meter.next({ ...IDLE, ...load })))];
}

it('an agent is idle after ten checks without load, and busy for ten after a heavy one', () => {
  const meter = new ActivityMeter();
  expect(during(meter, 9)).toEqual(['serving']);
  expect(during(meter, 2)).toEqual(['idle']);
  expect([...during(meter, 1, { utilization: 0.9 }), ...during(meter, 9)]).toEqual(['busy', 'busy']);
});

it.each([{ cpuShare: 0.05 }, { ioEvents: 40 }])('an agent with the light load %j is not idle', (load) => {
  const meter = new ActivityMeter();
  during(meter, 10);
  expect([...during(meter, 30, load), ...during(meter, 9)]).toEqual(['serving', 'serving']);
  expect(during(meter, 1)).toEqual(['idle']);
});
