import { askBoth } from './rounds';

const HTTP = { kind: 'http', address: { path: '/v1/query/q/execute', query: {} }, caller: {}, identity: [] };
const DNS = { kind: 'dns', name: 'q.query.consul', type: 'A' };
const UNSENT = { status: '500', error: 'the peer east has not sent its services since the migration' };

test.each([
  ['a query of a peer', { ...HTTP, mayFailOver: true }, '200', UNSENT, [1, 0]],
  [
    'a query of a peer over DNS',
    { ...DNS, mayFailOver: true, readsPeer: true },
    'NXDOMAIN',
    { status: 'SERVFAIL' },
    [1, 0],
  ],
  [
    'an error of a query of other datacenters',
    { ...DNS, mayFailOver: true },
    'NXDOMAIN',
    { status: 'SERVFAIL' },
    [0, 1],
  ],
  ['another error of such a query', { ...HTTP, mayFailOver: true }, '200', { status: '500', error: 'no' }, [0, 1]],
  ['an error of a local query', DNS, 'NXDOMAIN', { status: 'SERVFAIL' }, [0, 1]],
])('tells what a rehearsal cannot reach from a difference: %s', async (_, question, status, answer, counts) => {
  const { failedOver, mismatches } = await askBoth([question], {
    consul: async () => ({ status, records: new Map() }),
    tribune: async () => ({ ...answer, records: new Map() }),
    turn: async () => undefined,
  });
  expect([failedOver.length, mismatches.length]).toEqual(counts);
});
