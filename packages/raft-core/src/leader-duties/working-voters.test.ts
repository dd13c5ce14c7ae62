import { missingQuorumWithout } from './working-voters';

const STATES = {
  w: {},
  d: { lastContactMs: 900 },
  // A new leader has never heard from it.
  n: { matchIndex: 0 },
  s: { isStuck: true },
  l: { suffrage: 'learner' },
};
const peersOf = (letters) =>
  [...letters].map((letter, at) => ({
    ...{ id: String(at), suffrage: 'voter', matchIndex: 9, lastContactMs: 50 },
    ...STATES[letter],
  }));

test.each([
  ['www', true],
  ['ww', true],
  ['dww', true],
  ['wwd', false],
  ['wwn', false],
  ['wws', false],
  ['wwdl', false],
  ['lwwd', true],
  ['wwwd', true],
  ['wwwwd', true],
  ['wwwdd', false],
])('without the first of %s, the others have a quorum: %s', (letters, hasQuorum) => {
  expect(missingQuorumWithout(peersOf(letters), '0') === undefined).toBe(hasQuorum);
});
