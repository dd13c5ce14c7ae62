import { sentence, type Situation } from './sentence';

const calm: Situation = {
  ...{ hasLeader: true, servers: 3, tolerance: 1, services: 73, seesAll: true },
  ...{ failedNodes: [], out: [], reduced: [], warning: [] },
};
const many = (count: number): string[] => Array.from({ length: count }, (_, at) => `s${at}`);

test.each<[Partial<Situation>, string]>([
  [{}, 'All is well.'],
  [{ hasLeader: false, out: ['web'] }, 'No server leads: writes wait.'],
  [{ tolerance: 0, out: ['web'] }, 'One more lost server, and writes stop.'],
  [{ servers: 1, tolerance: 0 }, 'All is well.'],
  [{ hasLeader: undefined, tolerance: 0 }, 'All is well.'],
  [{ failedNodes: ['n1'], out: many(3) }, 'One node is down, and three services are out.'],
  [{ failedNodes: ['n1'], reduced: ['a'] }, 'One node is down, and one service is reduced.'],
  [
    { failedNodes: many(30), out: many(3), reduced: many(230) },
    '30 nodes are down, three services are out, and 230 are reduced.',
  ],
  [{ failedNodes: ['n1', 'n2'] }, 'Two nodes are down.'],
  [{ out: ['payments'] }, 'payments is out.'],
  [{ reduced: ['payments'] }, 'payments is reduced.'],
  [{ out: ['payments'], reduced: ['a', 'b'] }, 'payments is out, and two are reduced.'],
  [{ reduced: many(278) }, '278 services are reduced.'],
  [{ out: many(2), reduced: ['a'], warning: ['c'] }, 'Two services are out, and one is reduced.'],
  [{ warning: ['a', 'b'] }, 'Two services need a look.'],
  [{ services: 0 }, 'Nothing is registered yet.'],
  [{ services: 0, seesAll: false }, 'Your token cannot see any services.'],
  [{ services: 1, seesAll: false }, 'All that you may see is well.'],
])('%j', (own, expected) => expect(sentence({ ...calm, ...own })).toBe(expected));
