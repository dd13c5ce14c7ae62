import { simulateAgents } from './outside-jest';

test('whole agents keep every promise amid faults, on every interface', async () => {
  const run = { seed: 3, seconds: 15, faults: ['crash', 'restart', 'pause', 'broken-link'] as const };
  const lines: string[] = [];
  const first = await simulateAgents({ ...run, print: (line) => lines.push(line) });
  expect(first.problems).toEqual([]);
  expect(lines.filter((line) => /fault .* is over/.test(line))).not.toEqual([]);
  const { readings, subscriptions, tenures } = first.history!;
  const served = [...readings, ...subscriptions.flatMap((one) => one.readings)].filter(
    (one) => typeof one.outcome === 'number',
  );
  const interfaces = new Set(served.map(({ via }) => via.split(' ')[0]!));
  expect([...interfaces].sort()).toEqual(['DNS', 'HTTP', 'blocking', 'event', 'gRPC', 'xDS']);
  expect(tenures.some(({ lockedMs }) => lockedMs !== undefined)).toBe(true);
});
