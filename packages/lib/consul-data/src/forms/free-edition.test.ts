import { freeChain, freeEntry } from './free-edition';

test('agents of Consul are not told what only Consul Enterprise can follow', () => {
  const Failover = { Targets: ['api.dc2'], Policy: { Mode: 'order-by-locality' } };
  const Chain = {
    ServiceName: 'api',
    Nodes: { start: { Type: 'resolver', Resolver: { Target: 'api', Failover } }, other: { Type: 'splitter' } },
    Targets: { api: { ID: 'api', PrioritizeByLocality: { Mode: 'failover' } } },
  };
  expect(freeChain({ Chain })).toEqual({
    Chain: {
      ServiceName: 'api',
      Nodes: {
        start: { Type: 'resolver', Resolver: { Target: 'api', Failover: { Targets: ['api.dc2'] } } },
        other: { Type: 'splitter' },
      },
      Targets: { api: { ID: 'api' } },
    },
  });
});

test('nor are the servers of another datacenter', () => {
  const Kind = 'service-resolver';
  const Failover = { '*': { Datacenters: ['dc2'], Policy: { Mode: 'order-by-locality' } } };
  expect(freeEntry({ Kind, Name: 'api', PrioritizeByLocality: { Mode: 'failover' }, Failover })).toEqual({
    ...{ Kind, Name: 'api' },
    Failover: { '*': { Datacenters: ['dc2'] } },
  });
  expect(freeEntry({ Kind: 'service-defaults', Protocol: 'http' })).toEqual({
    Kind: 'service-defaults',
    Protocol: 'http',
  });
});
