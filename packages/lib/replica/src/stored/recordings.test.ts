import { Recordings } from './recordings';
import { responseKey, StoredEntries } from './stored-entries';

test.each([
  [0, 'text'],
  [1, 'text'],
  [2, undefined],
])('a response whose token is resolved after %i rounds of copying is stored as %s', (rounds, expected) => {
  const clock = { wallMs: () => 0 };
  const entries = new StoredEntries({ scope: '', ageMsMax: 1 }, { clock });
  let round = -1;
  const permits = { hasAcls: true, termsOf: () => (round >= rounds ? 'terms' : undefined) };
  const recordings = new Recordings(entries, { permits, clock, follow: () => undefined });
  recordings.add({ secret: 's', request: 'r' }, { encode: () => 'text', revision: 1 }).end();
  for (round = 0; round < 3; round++) Array.from(recordings.copyEach(0, 1));
  expect(entries.get(responseKey('s', 'terms', 'r'))?.text).toBe(expected);
});
