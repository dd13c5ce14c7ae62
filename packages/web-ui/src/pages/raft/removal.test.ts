import { remainingWithout } from './removal';

const SERVERS = [
  { ID: 'leader', Status: 'leader', Healthy: true },
  { ID: 'healthy', Status: 'voter', Healthy: true },
  { ID: 'dead', Status: 'voter', Healthy: false },
  { ID: 'standby', Status: 'non-voter', Healthy: true },
];

test.each([
  ['healthy', { voters: 2, working: 1, tolerance: -1 }],
  ['dead', { voters: 2, working: 2, tolerance: 0 }],
  ['standby', { voters: 3, working: 2, tolerance: 0 }],
])('the voters without the server %s', (id, remaining) => expect(remainingWithout(id, SERVERS)).toEqual(remaining));
