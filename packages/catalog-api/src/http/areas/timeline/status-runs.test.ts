import { constants, gzipSync } from 'node:zlib';
import { seededRandom } from '@tribune/platform';
import { SEVERITIES } from './severity';
import { LETTERS, StatusRuns } from './status-runs';

const [, PASSING, , WARNING, CRITICAL] = SEVERITIES.keys();

const runsOf = (changes: readonly (readonly [minute: number, severity: number])[]): StatusRuns => {
  const runs = new StatusRuns(PASSING!);
  for (const [minute, severity] of changes) runs.change(minute, severity);
  return runs;
};

test.each<readonly [string, readonly (readonly [number, number])[], string]>([
  ['nothing', [], 'p'],
  ['a failure that lasts', [[141, CRITICAL!]], 'p41c'],
  [
    'a failure of two minutes',
    [
      [141, CRITICAL!],
      [142, PASSING!],
    ],
    'p41c2p',
  ],
  [
    'a failure of a second is seen',
    [
      [110, CRITICAL!],
      [110, PASSING!],
    ],
    'p10cp',
  ],
  [
    'the worst of a minute counts',
    [
      [110, WARNING!],
      [110, CRITICAL!],
      [110, WARNING!],
      [111, PASSING!],
    ],
    'p10cwp',
  ],
  [
    'one failure after the other',
    [
      [110, CRITICAL!],
      [110, PASSING!],
      [111, CRITICAL!],
      [111, PASSING!],
    ],
    'p10c2p',
  ],
  [
    'what was before',
    [
      [90, CRITICAL!],
      [105, PASSING!],
    ],
    'c6p',
  ],
])('%s', (_, changes, text) => {
  expect(runsOf(changes).text(100)).toBe(text);
});

test('old changes are forgotten, but not the present status', () => {
  const runs = runsOf([[90, CRITICAL!]]);
  expect(runs.forget(80)).toBe(true);
  expect(runs.forget(100)).toBe(false);
  expect(runs.text(100)).toBe('c');
});

test('equals the worst status of each minute, whatever happens', () => {
  const random = seededRandom(7);
  for (let round = 0; round < 200; round++) {
    const runs = new StatusRuns(PASSING!);
    const worst: number[] = [];
    let now = PASSING!;
    for (let minute = 0; minute < 60; minute++) {
      worst[minute] = now;
      for (let change = Math.floor(random.next() * 3); change > 0; change--) {
        now = Math.floor(random.next() * LETTERS.length);
        worst[minute] = Math.max(worst[minute]!, now);
        runs.change(100 + minute, now);
      }
    }
    expect(expanded(runs.text(100))).toBe(worst.map((severity) => LETTERS[severity]).join(''));
  }
});

/** A letter for each of 60 minutes. */
const expanded = (text: string): string => {
  const known = text.replace(/(\D)(\d+)/g, (_, letter: string, count: string) => letter.repeat(Number(count)));
  return known.padEnd(60, known.at(-1)).slice(0, 60);
};

test('the last hour of 10,000 services has at most 250 KB, even if all change every minute', () => {
  const random = seededRandom(3);
  const pulses = Array.from({ length: 10_000 }, (_, service) => {
    const runs = new StatusRuns(PASSING!);
    for (let minute = 0; minute < 60; minute++) runs.change(100 + minute, Math.floor(random.next() * LETTERS.length));
    return [`service-${service}`, runs.text(100)];
  });
  const body = JSON.stringify({ Services: Object.fromEntries(pulses) });
  expect(gzipSync(body, { level: constants.Z_BEST_SPEED }).length).toBeLessThan(250_000);
});
