import { COMPONENT_GRACE_MS } from '@tribune/model';
import { Absences } from './absences';

const KINDS = ['gossip', 'health-runner'];
const nobody = () => false;

test('a component is missing after the grace period', () => {
  const absences = new Absences(KINDS, []);
  absences.observe(() => true, 0);
  absences.observe(nobody, COMPONENT_GRACE_MS);
  absences.observe(nobody, COMPONENT_GRACE_MS - 1);
  expect(absences.missing).toEqual([]);
  absences.observe(nobody, 1);
  expect(absences.missing).toEqual(KINDS);
});

test('one that was missing before a restart stays so until it returns', () => {
  const absences = new Absences(KINDS, ['health-runner']);
  expect(absences.missing).toEqual(['health-runner']);
  absences.observe(() => true, 0);
  expect(absences.missing).toEqual([]);
});
