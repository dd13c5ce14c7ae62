import { isAllowed } from './naming';

test.each([
  ['consul.raft.apply', true],
  ['consul.raft.core.term', false],
  ['consul.http', false],
  ['other', true],
])('the longest prefix decides about %s', (name, allowed) => {
  const filter = {
    allowed: ['consul.raft', 'consul.http'],
    blocked: ['consul', 'consul.raft.core', 'consul.http'],
    otherwise: true,
  };
  expect(isAllowed(filter, name)).toBe(allowed);
});
