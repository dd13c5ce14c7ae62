import { profiles } from './faults/profiles';
import { simulate } from './simulate';

it.each([1, 2, 3, 4])('five servers that lose logs stay safe, and recover (seed %i)', async (seed) => {
  expect(await simulate(seed, { ...profiles['lost-logs'], servers: 5 })).toMatchObject({ kind: 'passed' });
});
