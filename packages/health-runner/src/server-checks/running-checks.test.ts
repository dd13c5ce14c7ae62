import { EMPTY_CHECK_DEFINITION } from '@tribune/model';
import { aCheck } from '@tribune/state-store/testing';
import { RecordingLogger, SimClock } from '@tribune/testkit';
import { RunningChecks } from './running-checks';

test.each([
  ['has no result', { status: 'critical', output: '' }],
  ['has an earlier failure', { status: 'critical', output: 'down' }],
])('a check keeps its thresholds when it was started from an old row that %s', (_, old) => {
  const row = {
    ...aCheck({ node: 'box', checkId: 'up', status: 'passing', output: 'up' }),
    createIndex: 1,
    modifyIndex: 5,
  };
  const write = jest.fn(() => new Promise(() => undefined));
  let report;
  const createRunners = (_guard, given) => {
    report = given;
    return { start: () => undefined };
  };
  const view = { tables: { checks: { get: () => row } } };
  const ports = { clock: new SimClock(), logger: new RecordingLogger(), node: () => 'n1', token: () => '' };
  const checks = new RunningChecks(
    {},
    { createRunners, view, discardsOutput: () => false, state: { propose: write }, ...ports },
  );
  const definition = { ...EMPTY_CHECK_DEFINITION, failuresBeforeCritical: 3 };
  checks.assign('up', { row: { ...row, ...old, modifyIndex: 2 }, definition });
  const writes = [1, 2, 3].map(() => {
    report('up', { status: 'critical', output: 'down' });
    return write.mock.calls.length;
  });
  expect(writes).toEqual([0, 0, 1]);
});
