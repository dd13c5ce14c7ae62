import { simulateFederation } from '../outside-jest';

// Each run starts two federations, and shares its core with the other tests.
const LIMIT_MS = 1_800_000;

test.each([
  ['through mesh gateways', 3, ['restored-peer', 'promotion'], []],
  ['with the components apart', 2, ['new-primary'], ['apart']],
])(
  'datacenters keep their promises, and the procedures of the guide work, %s',
  async (_name, seed, events, switches) => {
    const { problems, certainAnswers } = await simulateFederation({ seed, seconds: 15, events, switches });
    expect(problems).toEqual([]);
    expect(certainAnswers).toBeGreaterThan(25);
  },
  LIMIT_MS,
);
