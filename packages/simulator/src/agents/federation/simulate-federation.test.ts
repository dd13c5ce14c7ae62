import { simulateFederation } from '../outside-jest';

test.each([
  ['through mesh gateways', 3, ['restored-peer', 'promotion']],
  ['with the components apart', 2, ['new-primary']],
])('datacenters keep their promises, and the procedures of the guide work, %s', async (_name, seed, events) => {
  const { problems, certainAnswers } = await simulateFederation({ seed, seconds: 15, events });
  expect(problems).toEqual([]);
  expect(certainAnswers).toBeGreaterThan(50);
});
