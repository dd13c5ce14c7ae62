import { segmentsOf } from './segment';

test.each([
  [
    'a server',
    { role: 'consul', segment: '', sl_beta: '10.0.0.1:8304', sl_alpha: '10.0.0.1:8303' },
    ['', 'alpha', 'beta'],
  ],
  ['a server, seen in a segment', { role: 'consul', segment: 'alpha', sl_alpha: '10.0.0.1:8303' }, ['', 'alpha']],
  ['a client agent', { role: 'node', segment: 'alpha' }, ['alpha']],
  ['a client agent without the tag', { role: 'node' }, ['']],
])('the segments of %s', (_, tags, expected) => {
  expect(segmentsOf({ tags: tags as unknown as Record<string, string> })).toEqual(expected);
});
