import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { AnswerChecker, Disturbances, Fact, InstanceModel, ProbedCheck } from '.';
import type { Answer, CheckRules, InstanceReader, NodeModel, Span, Status } from '.';

const at = (ms: number): Span => ({ fromMs: ms, toMs: ms });

test('the model imports nothing but itself', () => {
  const files = readdirSync(__dirname).filter((name) => !name.includes('.test.'));
  const imports = files.flatMap((name) => readFileSync(join(__dirname, name), 'utf8').match(/from '.*'/g) ?? []);
  expect(imports).toContain("from './fact'");
  expect(imports.filter((text) => !text.startsWith("from './"))).toEqual([]);
});

describe('an expiry', () => {
  const expiry = { values: [true], fromMs: 0, ttlMs: 100, doneMs: 0, withinMs: 200 };
  const valuesOf = (fact: Fact<boolean>, ...times: number[]): string[] =>
    times.map((ms) => [...fact.during(at(ms))].join());

  test('is first impossible, then possible, and then certain', () => {
    const fact = new Fact(new Disturbances(), false);
    fact.add(expiry);
    expect(valuesOf(fact, 99, 100, 199, 200)).toEqual(['false', 'true,false', 'true,false', 'true']);
  });

  test('is cancelled by a renewal', () => {
    const fact = new Fact(new Disturbances(), false);
    fact.add(expiry);
    fact.confirm(fact.add({ values: [false], fromMs: 50 }), 60);
    expect([...fact.during({ fromMs: 0, toMs: 500 })]).toEqual([false]);
  });

  test('starts again after an outage, but not after the fault of an unrelated agent', () => {
    const disturbances = new Disturbances();
    disturbances.outages.push({ fromMs: 50, toMs: 1_000 });
    disturbances.all.push({ fromMs: 50, toMs: 2_000 }, { fromMs: 2_100, toMs: Infinity, agent: 'other' });
    const fact = new Fact(disturbances, false);
    fact.add(expiry);
    expect(valuesOf(fact, 1_099, 2_199, 2_200)).toEqual(['false', 'true,false', 'true']);
  });
});

describe('a probed check', () => {
  /** Each word is a prober and its result. Returns the initials of the possible statuses after each. */
  function statusesAfter(probes: string, more: Partial<CheckRules> = {}): string {
    const thresholds = { successBeforePassing: 2, failuresBeforeWarning: 2, failuresBeforeCritical: 3 };
    const check = new ProbedCheck(
      new Disturbances(),
      { initial: 'critical', startPeriodMs: 0, ...thresholds, ...more },
      undefined,
    );
    check.registering(0);
    check.registered(0);
    const statuses = probes.split(' ').map(([prober, sign], place) => {
      const ms = place * 10_000;
      check.see({ prober, result: sign === '+' ? 'passing' : 'critical', fromMs: ms, doneMs: ms });
      return [...check.status.during(at(ms + 5_000))].map(([initial]) => initial).join('');
    });
    return statuses.join(' ');
  }

  test('changes exactly at its thresholds', () =>
    expect(statusesAfter('a+ a+ a- a+ a- a- a- a+ a+')).toBe('c p p p p w c c p'));

  test('does not improve through a failure', () => expect(statusesAfter('a- a- a+ a- a-')).toBe('c c c c c'));

  test('counts from the start on another server', () => expect(statusesAfter('a+ a+ a- b- b- b-')).toBe('c p p p w c'));

  test('ignores failures until the end of its start period, or its first success', () => {
    const rules = {
      initial: 'warning',
      startPeriodMs: 25_000,
      failuresBeforeCritical: 1,
      successBeforePassing: 1,
    } as const;
    expect(statusesAfter('a- a- a- a-', rules)).toBe('w w w c');
    expect(statusesAfter('a- a+ a-', rules)).toBe('w p c');
  });
});

describe('the checker', () => {
  /** The instance registers at 0 s, moves at 10 s, and fails at 20 s. */
  function readerOf(
    consistency: InstanceReader['consistency'],
    outageMs = Infinity,
  ): (ms: number, answer: Answer) => string {
    const disturbances = new Disturbances();
    for (const list of [disturbances.all, disturbances.outages]) list.push({ fromMs: outageMs, toMs: Infinity });
    const node: NodeModel = {
      name: 'n',
      agent: 'n',
      state: new Fact(disturbances, 'alive'),
      isDrained: new Fact(disturbances, false),
    };
    const status = new Fact<Status>(disturbances, 'passing');
    const instance = new InstanceModel(disturbances, 'web-1', 'web', node, status);
    instance.addresses.push('old', 'new');
    instance.address.add({ values: ['old'], fromMs: 0, doneMs: 0 });
    instance.address.add({ values: ['new'], fromMs: 10_000, doneMs: 10_000 });
    status.add({ values: ['critical'], fromMs: 20_000, doneMs: 20_000, withinMs: 1_000 });
    const checker = new AnswerChecker(disturbances, [instance]);
    const reader: InstanceReader = { via: 'HTTP', agent: 'n', consistency, services: ['web'], selection: 'usable' };
    return (ms, answer) => [...checker.check(reader, at(ms), answer)].join();
  }
  const [old, moved] = [[{ address: 'old' }], [{ address: 'new' }]];

  test.each<[InstanceReader['consistency'], number, Answer, RegExp]>([
    ['default', 19_999, [], /omits web-1/],
    ['default', 20_500, [], /^$/],
    ['default', 20_500, moved, /^$/],
    ['default', 21_000, moved, /returns web-1/],
    ['stale', 22_999, moved, /^$/],
    ['stale', 23_000, moved, /returns web-1/],
    ['default', 10_001, old, /has the address old/],
    ['default', 5_000, [...old, ...old], /repeats/],
    ['default', 5_000, [{ address: 'other' }], /unknown other/],
    ['default', 5_000, [{ address: 'old', weight: 1 }], /has the weight 1/],
    ['default', 5_000, '500', /fails: 500/],
  ])('judges a %s read at %d ms that gets %j', (consistency, ms, answer, finding) =>
    expect(readerOf(consistency)(ms, answer)).toMatch(finding),
  );

  test('lets an answer age during an outage, but not fail or go back', () => {
    const read = readerOf('stored', 11_000);
    expect([read(10_500, moved), read(60_000, moved)]).toEqual(['', '']);
    expect(read(61_000, '500')).toMatch(/^outageAnswers: .* fails/);
    expect(read(62_000, old)).toMatch(/^outageAnswers: .* goes back/);
  });
});
