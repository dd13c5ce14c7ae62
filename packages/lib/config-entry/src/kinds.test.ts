import { relatedServices } from './kinds';
import { accepted } from './testing/problem';

test.each([
  [{ Kind: 'service-router', Name: 'web', Routes: [{ Destination: { Service: 'api' } }, {}] }, ['api', 'web']],
  [{ Kind: 'service-splitter', Name: 'web', Splits: [{ Weight: 50 }, { Weight: 50, Service: 'api' }] }, ['api']],
  [{ Kind: 'service-resolver', Name: 'web', Redirect: { Service: 'api' } }, ['api']],
  [
    {
      Kind: 'service-resolver',
      Name: 'web',
      Failover: { '*': { Targets: [{ Service: 'b' }, { Service: 'a' }, { Service: 'c', Peer: 'east' }] } },
    },
    ['a', 'b'],
  ],
  [
    {
      Kind: 'ingress-gateway',
      Name: 'gate',
      Listeners: [
        { Port: 1, Protocol: 'http', Services: [{ Name: '*' }, { Name: 'web' }] },
        { Port: 2, Services: [{ Name: 'web' }] },
      ],
    },
    ['web'],
  ],
  [{ Kind: 'service-defaults', Name: 'web' }, []],
])('%j refers to %j', (given, services) => {
  const result = accepted(given);
  if (typeof result === 'string') throw new Error(result);
  expect(relatedServices(result.entry)).toEqual(services);
});
