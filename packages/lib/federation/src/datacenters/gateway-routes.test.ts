import { FEDERATION_STATE, FEDERATION_TAG, type CheckServiceNode } from '@tribune/model';
import { harness } from '@tribune/state-store/testing';
import { GatewayRoutes } from './gateway-routes';

const gateway = (address: string, wan: string, meta = { [FEDERATION_TAG]: '1' }, status = 'passing') =>
  ({
    node: { node: 'n', address },
    service: {
      ...{ kind: 'mesh-gateway', service: 'gateway', address: '', port: 8443, meta },
      ...{ taggedAddresses: { wan: { address: wan, port: 443 } }, weights: { passing: 1, warning: 1 } },
    },
    checks: [{ status }],
  }) as unknown as CheckServiceNode;

function routes(own: string, known: Readonly<Record<string, readonly CheckServiceNode[]>>): GatewayRoutes {
  const h = harness();
  for (const [datacenter, gateways] of Object.entries(known))
    h.apply({
      ...{ type: 'entry-set', kind: FEDERATION_STATE, name: datacenter },
      value: JSON.stringify({ datacenter, gateways, updatedAt: '' }),
    });
  const options = { datacenter: own, primaryDatacenter: 'dc1', primaryGateways: () => ['first.example:443'] };
  return new GatewayRoutes(options, () => h.tables);
}

const known = {
  dc1: [gateway('10.0.1.1', '203.0.113.1')],
  dc2: [gateway('10.0.2.1', '203.0.113.2', undefined, 'critical'), gateway('10.0.2.2', '203.0.113.3')],
  dc3: [],
};

test('a secondary datacenter knows nothing but the configured gateways at first', () => {
  expect(routes('dc2', {}).to('dc1')).toEqual(['first.example:443']);
  expect(routes('dc2', {}).to('dc3')).toEqual([]);
});

test('the own gateways lead to all datacenters, healthy ones first; those of the primary are the reserve', () => {
  const own = ['10.0.2.2:8443', '10.0.2.1:8443'];
  expect(routes('dc2', known).to('dc3')).toEqual(own);
  expect(routes('dc2', known).to('dc1')).toEqual([...own, '203.0.113.1:443', 'first.example:443']);
  expect(routes('dc1', known).to('dc2')).toEqual(['10.0.1.1:8443']);
});

test('gateways that connect services only, and unknown datacenters, are no way', () => {
  const plain = { ...known, dc2: [gateway('10.0.2.1', '203.0.113.2', {} as never)] };
  expect(routes('dc2', plain).to('dc3')).toEqual([]);
  expect(routes('dc2', known).to('dc9')).toEqual([]);
});
