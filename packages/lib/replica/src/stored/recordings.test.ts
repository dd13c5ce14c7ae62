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

const INSTANCE = { node: 'n', id: 'db', service: 'db' };

test.each([
  [undefined, [INSTANCE], 'q'],
  [-1, [INSTANCE], 'q'],
  [2, [INSTANCE], 'q'],
  [1, [INSTANCE], 'q?limit'],
  [2, [], 'q?limit'],
])('a result with the limit %s and the rows %j is compared as %s', (limit, rows, expected) => {
  const clock = { wallMs: () => 0 };
  const entries = new StoredEntries({ scope: '', ageMsMax: 1 }, { clock });
  const recordings = new Recordings(entries, { permits: { hasAcls: false }, clock, follow: () => undefined });
  recordings.add({ secret: 's', request: 'r', limit }, { encode: () => '', revision: 1, rows: () => rows, query: 'q' });
  recordings.settle('s', 'r');
  expect(entries.get(responseKey('s', '', 'r')).shown.query).toBe(expected);
});
