import { simulateYears } from '../outside-jest';

test('OpenSSL accepts every certificate of three years', async () => {
  const { problems, judged } = await simulateYears({ seed: 1 });
  expect(problems).toEqual([]);
  expect(judged).toBeGreaterThan(200);
}, 600_000);
