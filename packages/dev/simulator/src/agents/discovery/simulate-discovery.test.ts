import { simulateDiscovery, withFormerFault } from '../outside-jest';

test('every interface returns the instances that work, and only those', async () => {
  const { problems, verdicts } = await simulateDiscovery({ seed: 1, seconds: 35, incidents: [] });
  expect(problems).toEqual([]);
  expect(Math.min(verdicts!.must, verdicts!['must not'])).toBeGreaterThan(500);
});

test('a run fails if failing checks stay passing', async () => {
  const edits = [
    ['health-runner/dist/core/check-state.js', 'isFailure ? fail :', 'isFailure ? () => state :'],
  ] as const;
  const { problems } = await withFormerFault({ edits }, () =>
    simulateDiscovery({ seed: 2, seconds: 60, incidents: [] }),
  );
  expect(problems[0]).toMatch(/^trueAnswers: /);
});
