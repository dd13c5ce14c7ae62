import { sentence, type Situation } from './sentence';

const calm: Situation = {
  ...{ hasLeader: true, servers: 3, tolerance: 1, services: 73, inMaintenance: 0, seesAll: true },
  ...{ failedNodes: [], out: [], reduced: [], warning: [] },
};
const many = (count: number): string[] => Array.from({ length: count }, (_, at) => `s${at}`);

test.each<[Partial<Situation>, string]>([
  [{}, 'All services are healthy.'],
  [{ hasLeader: false, out: ['web'] }, 'The cluster has no leader.'],
  [{ tolerance: 0, out: ['web'] }, 'The cluster has no failure tolerance left.'],
  [{ servers: 1, tolerance: 0 }, 'All services are healthy.'],
  [{ hasLeader: undefined, tolerance: 0 }, 'All services are healthy.'],
  [{ failedNodes: ['n1'], out: many(3) }, 'One node is down, and three services are down.'],
  [{ failedNodes: ['n1'], reduced: ['a'] }, 'One node is down, and one service is degraded.'],
  [
    { failedNodes: many(30), out: many(3), reduced: many(230) },
    '30 nodes are down, three services are down, and 230 are degraded.',
  ],
  [{ failedNodes: ['n1', 'n2'] }, 'Two nodes are down.'],
  [{ out: ['payments'] }, 'payments is down.'],
  [{ reduced: ['payments'] }, 'payments is degraded.'],
  [{ out: ['payments'], reduced: ['a', 'b'] }, 'payments is down, and two are degraded.'],
  [{ reduced: many(278) }, '278 services are degraded.'],
  [{ out: many(2), reduced: ['a'], warning: ['c'] }, 'Two services are down, and one is degraded.'],
  [{ warning: ['a', 'b'] }, 'Two services have warnings.'],
  [{ missing: [{ Node: 's1', Component: 'gossip' }], warning: ['a'] }, 's1 has no gossip.'],
  [{ missing: many(2).map((Node) => ({ Node, Component: 'gossip' })) }, 'Two components are missing.'],
  [{ inMaintenance: 1 }, 'No service is failing.'],
  [{ inMaintenance: 1, seesAll: false }, 'No service that you can see is failing.'],
  [{ services: 0 }, 'Nothing is registered yet.'],
  [{ services: 0, seesAll: false }, 'Your token cannot see any services.'],
  [{ services: 1, seesAll: false }, 'All services that you can see are healthy.'],
])('%j', (own, expected) => expect(sentence({ ...calm, ...own })).toBe(expected));
