import type { Outcome } from '../commands/outcome';
import { appliedResult, outcomeOf } from './applied-result';

const entry = {
  key: 'a',
  value: Buffer.from('b'),
  flags: 1n,
  lockIndex: 0,
  session: '',
  createIndex: 2,
  modifyIndex: 3,
};

it.each<Outcome>([
  { kind: 'done', ok: true },
  { kind: 'done', ok: false },
  { kind: 'session', id: 'x' },
  { kind: 'txn', results: [{ kind: 'kv', entry, withValue: true }], errors: [] },
])('gives the same outcome here and in another process: %#', (outcome) => {
  const here = appliedResult(7, outcome);
  expect(outcomeOf(here)).toEqual(outcome);
  expect(outcomeOf({ kind: 'applied', revision: here.revision, outcome: here.outcome })).toEqual(outcome);
});
