import { isConfirmed } from './quorum';

const of = (serverId, term = 't') => ({ serverId, term, voters: [] });

test.each([
  ['one of one', 'a', [], true],
  ['two of three', 'abc', [of('c')], true],
  ['two of four', 'abcd', [of('c')], false],
  ['the same server twice', 'abcde', [of('c'), of('c')], false],
  ['a server without a vote', 'abc', [of('d')], false],
  ['another term', 'abc', [of('b', 'u'), undefined], false],
  ['a first server that does not lead', '', [of('b'), of('c')], false],
])('%s', (_, voters, others, expected) => {
  const leader = { ...of('a'), voters: voters.split('') };
  expect(isConfirmed(leader, [leader, ...others])).toBe(expected);
});
