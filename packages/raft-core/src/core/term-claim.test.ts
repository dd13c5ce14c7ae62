import { claimTerm } from './term-claim';

const voters = [{ id: 'a' }, { id: 'b' }, { id: 'c' }];
const follower = { id: 'b', term: 4, answeringTerm: 4, leaderId: 'a', log: { commitIndex: 9 } };
const leader = { ...follower, id: 'a', leadership: { firstIndex: 9 }, configuration: { voters, outgoing: [] } };

test('a leader and its follower claim the same term, and only the leader names the voters', () => {
  expect(claimTerm(leader)).toEqual({ id: 'a', term: 4, leaderId: 'a', commitIndex: 9, voters: ['a', 'b', 'c'] });
  expect(claimTerm(follower)).toMatchObject({ id: 'b', term: 4, leaderId: 'a', voters: [] });
});

test.each([
  ['a leader that has committed nothing in its term', { ...leader, leadership: { firstIndex: 10 } }],
  ['a leader in a joint configuration', { ...leader, configuration: { voters, outgoing: voters } }],
  ['a follower that has lost its log', { ...follower, recovery: { id: 1 } }],
  ['a follower without a leader', { ...follower, leaderId: undefined }],
])('%s claims nothing', (_, state) => expect(claimTerm(state)).toBeUndefined());
