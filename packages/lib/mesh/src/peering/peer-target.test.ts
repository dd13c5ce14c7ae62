import { TestMesh } from '../testing';
import { failoverOrder } from '../upstream/failover-order';

test('a failover passes over a peer that has sent nothing yet', () => {
  const told = { services: [{ name: 'api', protocol: 'tcp' }], gateways: [{ address: '10.0.0.9', isHealthy: true }] };
  const Failover = { '*': { Targets: [{ Peer: 'migrated' }, { Peer: 'east' }] } };
  const mesh = new TestMesh()
    .peer('east', told)
    .entry({ Kind: 'service-resolver', Name: 'api', Failover })
    .sidecar('web', { Upstreams: [{ DestinationName: 'api', LocalBindPort: 9191 }] });
  const [upstream] = mesh.sidecarState('web-sidecar-proxy').upstreams;
  const [resolver] = upstream.chain.nodes.values();
  const endpoints = failoverOrder(upstream, resolver, null).map((id) => upstream.targets.get(id).endpoints);
  expect(endpoints).toEqual([[], told.gateways]);
});
