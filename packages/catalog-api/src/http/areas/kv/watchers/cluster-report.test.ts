import type { CountedWatcher } from '../../../../core/watch/key-watchers';
import { clusterReport } from './cluster-report';

const row = (node: string, count: number): CountedWatcher => ({
  ...{ node, address: '10.0.0.1', description: 'payments', watches: 'shop/', count },
});

test('the answers of all agents are one; who does not answer is told', () => {
  const answers = [
    { total: 2, rows: [row('n1', 2)] },
    undefined,
    { total: 4, rows: [row('n2', 3), row('n1', 1)] },
    { total: 0, rows: [] },
  ];
  expect(clusterReport(answers)).toEqual({ total: 6, rows: [row('n1', 3), row('n2', 3)], asked: 4, silent: 1 });
});
