import { WAYS } from '@tribune/protocol';
import { simulateAgents } from './outside-jest';

test('a seed gives the same trace twice, with and without logs', async () => {
  const switches = ['small-sizes', 'slow-readers', 'operator', 'snapshots', 'audit'];
  const run = { seed: 3, switches, seconds: 15, faults: ['crash', 'restart', 'pause', 'broken-link'] as const };
  const first = await simulateAgents({ ...run, print: () => undefined });
  expect([first.problems, first.trace]).toEqual([[], expect.any(String)]);
  expect((await simulateAgents(run)).trace).toBe(first.trace);
});

test('the workloads take every way through a client agent', async () => {
  const { problems, ways } = await simulateAgents({ seed: 2, seconds: 0, faults: ['deposed-leader'] });
  expect([problems, ways!.toSorted()]).toEqual([[], WAYS.toSorted()]);
});
