import { reasonOf, type Term } from './term';

const term = (Cause: Term['Cause'], Node: string, rest: Partial<Term> = {}): Term => ({
  ...{ Term: 1, ID: 'id', Node, Cause, Since: '' },
  ...rest,
});

test.each([
  ['elected at the start', term('elected', 'a'), undefined],
  ['already the leader when the history began', term('found', 'a'), undefined],
  ['transferred by a, 38 ms without a leader', term('transferred', 'b', { LeaderlessMs: 38 }), term('found', 'a')],
  ['elected after contact with id was lost', term('elected', 'b'), term('elected', '')],
])('%s', (reason, after, before) => {
  expect(reasonOf(after, before)).toBe(reason);
});
