import { explanationOf, kinshipOf, type ClusterView, type OwnView } from './kinship';

const OWN: OwnView = { id: 'a', cluster: 'x', leaderId: 'b', voters: ['a', 'b', 'c'], isNew: false };
const OTHER: ClusterView = { id: 's', cluster: undefined, leaderId: undefined, voters: [] };
const ALONE = { leaderId: 's', voters: ['s'] };
const NO_LEADER = { leaderId: undefined };

test.each<[string, string, Partial<OwnView>, Partial<ClusterView>]>([
  ['an empty server', 'own', {}, {}],
  ['a server with another ID, even if the voters are the same', 'foreign', {}, { cluster: 'y', voters: OWN.voters }],
  ['a founder without an ID', 'foreign', {}, ALONE],
  ['a founder that is not elected yet', 'foreign', NO_LEADER, { voters: ['s'] }],
  ['a cluster with an ID, before this one has its own', 'foreign', { cluster: undefined }, { ...ALONE, cluster: 'y' }],
  ['a founder without an ID that has the node ID of a voter', 'foreign', {}, { id: 'c', leaderId: 'c', voters: ['c'] }],
  ['an empty server that follows a stranger', 'foreign', {}, { leaderId: 't' }],
  ['a removed server without an ID that returns', 'own', {}, { voters: ['b', 's', 't'] }],
  ['a removed server with this ID that knows none of the voters', 'own', {}, { cluster: 'x', voters: ['s', 't'] }],
  ['a learner that is replaying the configurations of long ago', 'own', {}, { leaderId: 'b', voters: ['t'] }],
  ['a leader that was added while this server was away', 'own', NO_LEADER, { leaderId: 's', voters: ['a', 's', 't'] }],
  ['a voter that was elected unnoticed', 'own', {}, { id: 'c', leaderId: 'c', voters: OWN.voters }],
  [
    'any leader while this server awaits its first log',
    'own',
    { ...NO_LEADER, cluster: undefined, isNew: true },
    ALONE,
  ],
  ['a second leader while this server gets its first log', 'rival', { cluster: undefined, isNew: true }, ALONE],
  ['a clone with the same ID', 'rival', {}, { ...ALONE, cluster: 'x' }],
  [
    'the lost majority after a recovery with peers.json',
    'rival',
    { ...NO_LEADER, voters: ['a'] },
    { cluster: 'x', leaderId: 's', voters: ['a', 's', 't'] },
  ],
])('%s is %s', (_what, kinship, own, other) => {
  expect(kinshipOf({ ...OWN, ...own }, { ...OTHER, ...other })).toBe(kinship);
});

test('a different point of recovery is told from another cluster', () => {
  expect(explanationOf('x+5311', 'x+5310').reason).toBe(
    'it was recovered up to index 5310, but this server was recovered up to index 5311',
  );
  expect(explanationOf('x+5311', 'x').reason).toMatch(/^it was not recovered/);
  expect(explanationOf('x+5311', 'y+5310').reason).toBe('it has the log of another cluster');
});
