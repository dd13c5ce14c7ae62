import {
  initialState,
  isOverdue,
  NO_THRESHOLDS,
  observe,
  publish,
  type CheckState,
  type Thresholds,
} from './check-state';

const critical = { status: 'critical', output: 'down' };
const passing = { status: 'passing', output: 'up' };
const fresh = { status: 'critical', output: '' };

/** Applies results (p, w, c) and returns the published status after each. */
function published(
  thresholds: Thresholds,
  observations: string,
  from: CheckState = initialState(fresh, thresholds, 0),
): string {
  let state = from;
  return [...observations]
    .map((letter) => {
      const status = { p: 'passing', w: 'warning', c: 'critical' }[letter]!;
      state = observe(state, thresholds, { status, output: '' }, 0);
      return state.status[0];
    })
    .join('');
}

test.each<[string, Thresholds, string, string]>([
  ['without thresholds every result counts', NO_THRESHOLDS, 'pcwpc', 'pcwpc'],
  ['thresholds count from the first result', { ...NO_THRESHOLDS, successBeforePassing: 3 }, 'ppp', 'ccp'],
  [
    'a failure never improves a status',
    { successBeforePassing: 2, failuresBeforeWarning: 1, failuresBeforeCritical: 3 },
    'cpcppcc',
    'ccccpww',
  ],
  ['three successive failures are critical', { ...NO_THRESHOLDS, failuresBeforeCritical: 3 }, 'pccpccc', 'ppppppc'],
  ['two successive successes are passing', { ...NO_THRESHOLDS, successBeforePassing: 2 }, 'cpcpp', 'ccccp'],
  ['warnings count as successes', { ...NO_THRESHOLDS, successBeforePassing: 2 }, 'cwp', 'ccp'],
  [
    'with a lower warning threshold the status is warning before it is critical',
    { successBeforePassing: 0, failuresBeforeWarning: 2, failuresBeforeCritical: 4 },
    'pcccc',
    'ppwwc',
  ],
  [
    'without a warning threshold there is no warning before critical',
    { successBeforePassing: 0, failuresBeforeWarning: 0, failuresBeforeCritical: 3 },
    'pccc',
    'pppc',
  ],
])('%s', (_, thresholds, observations, expected) => {
  expect(published(thresholds, observations)).toBe(expected);
});

test('a check that begins as passing gets all its failures', () => {
  const thresholds = { ...NO_THRESHOLDS, failuresBeforeCritical: 3 };
  expect(published(thresholds, 'ccc', initialState({ status: 'passing', output: '' }, thresholds, 0))).toBe('ppc');
});

test('a critical check shows the reason of its first failure', () => {
  const thresholds = { ...NO_THRESHOLDS, failuresBeforeCritical: 3 };
  expect(observe(initialState(fresh, thresholds, 0), thresholds, critical, 0)).toMatchObject(critical);
});

test('a result below its threshold does not change the published output', () => {
  const thresholds = { ...NO_THRESHOLDS, failuresBeforeCritical: 2 };
  const up = observe(initialState(fresh, thresholds, 0), thresholds, passing, 0);
  expect(observe(up, thresholds, critical, 1)).toMatchObject(passing);
});

test('the critical time starts with the status and does not restart with new outputs', () => {
  const up = publish(initialState(fresh, NO_THRESHOLDS, 0), passing, 5);
  expect(up.criticalSinceMs).toBeUndefined();
  const down = publish(up, critical, 10);
  const still = publish(down, { status: 'critical', output: 'other' }, 90);
  expect(still.criticalSinceMs).toBe(10);
  expect([isOverdue(still, 60, 69), isOverdue(still, 60, 70), isOverdue(still, 0, 1e9)]).toEqual([false, true, false]);
});

test('the critical time of a check with initial status critical starts at its registration', () => {
  expect(isOverdue(initialState(fresh, NO_THRESHOLDS, 100), 50, 150)).toBe(true);
});
