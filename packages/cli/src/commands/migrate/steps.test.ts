import { datacenterOrder, stepsFor } from './steps';

test('replaces the servers that do not follow yet, and hands over from the leader', () => {
  const steps = stepsFor({ servers: ['a', 'b', 'c'], followers: ['a'], clientAgents: 0 });
  expect(steps.slice(2, -1)).toEqual([
    expect.stringMatching(/^On b: run consul leave/),
    expect.stringMatching(/^On c: run tribune migrate cutover/),
  ]);
});

test('says that a single server has downtime, and puts the primary datacenter last', () => {
  expect(stepsFor({ servers: ['a'], followers: [], clientAgents: 0 })[2]).toContain('This causes downtime');
  expect(datacenterOrder({ primary: 'dc1', datacenters: ['dc1', 'dc2'] })).toEqual(['dc2', 'dc1']);
});
