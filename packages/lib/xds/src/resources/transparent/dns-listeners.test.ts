import { FEATURE_GATE_SETTING } from '@tribune/model';
import { TestMesh } from '@tribune/mesh/testing';
import { ResourceEncoder } from '../../codec/resource-encoder';
import { testResources } from '../testing/test-resources';

const PLACE = 'default.ns.default.ap.dc1.dc.consul';

/** The listeners for DNS of the sidecar of `web`. */
function dnsListeners(isEnabled: boolean, dnsRecursors: readonly string[] = []): ReadonlyMap<string, unknown> {
  const mesh = new TestMesh({ dnsRecursors })
    .sidecar('web', { Mode: 'transparent', Upstreams: [{ DestinationName: 'bound', LocalBindPort: 1 }] })
    .sidecar('API')
    .sidecar('bound')
    .peer('east', { services: [{ name: 'api', protocol: 'tcp' }] });
  const gates = { 'localized-dns': { enabled: isEnabled, source: 'operator' } };
  mesh.store.apply({ type: 'setting', name: FEATURE_GATE_SETTING, value: JSON.stringify(gates) });
  const resources = testResources(mesh, 'web-sidecar-proxy');
  expect(new ResourceEncoder().encode(resources).problems).toEqual([]);
  return new Map([...resources.listeners].filter(([name]) => name.includes('_dns')));
}

test('a transparent proxy answers for services by their virtual addresses, when the feature is on', () => {
  const listeners = dnsListeners(true);
  expect([...listeners.keys()]).toEqual(['virtual_dns:127.0.0.1:8653']);
  const [filter] = (listeners.get('virtual_dns:127.0.0.1:8653') as { listenerFilters: never[] }).listenerFilters;
  const { virtualDomains } = filter!['typedConfig']['serverConfig']['inlineDnsTable'] as {
    virtualDomains: readonly { name: string; endpoint: { addressList: { address: readonly string[] } } }[];
  };
  const table = virtualDomains.map(({ name, endpoint }) => [name, ...endpoint.addressList.address]);
  expect(table).toEqual([
    ['api.virtual.consul', expect.stringMatching(/^240/)],
    [`api.virtual.${PLACE}`, table[0]![1]],
    ['api.virtual.east.consul', expect.not.stringMatching(table[0]![1]!)],
    [`api.virtual.east.peer.${PLACE}`, table[2]![1]],
  ]);
});

test('it passes questions for other names on, if the servers know to whom', () => {
  const { listenerFilters } = dnsListeners(true, ['10.0.0.1:53']).get('egress_dns:127.0.0.1:8654') as {
    listenerFilters: readonly object[];
  };
  const address = { socketAddress: { protocol: 'UDP', address: '10.0.0.1', portValue: 53 } };
  expect(listenerFilters).toMatchObject([
    { typedConfig: { clientConfig: { typedDnsResolverConfig: { typedConfig: { resolvers: [address] } } } } },
  ]);
});

test('as long as the feature is off, nothing listens', () => {
  expect(dnsListeners(false, ['10.0.0.1:53']).size).toBe(0);
});
