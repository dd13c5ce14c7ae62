import { withWanAddresses } from './wan-addresses';

const node = { Node: 'n', Address: '10.0.0.1', TaggedAddresses: { lan: '10.0.0.1', wan: '1.2.3.4' } };
const web = { ID: 'web', Address: '10.0.0.2', Port: 80, TaggedAddresses: { wan: { Address: '1.2.3.5', Port: 8080 } } };

test('nodes and instances have their WAN addresses, in every kind of answer', () => {
  const nodeThere = { ...node, Address: '1.2.3.4' };
  const webThere = { ...web, Address: '1.2.3.5', Port: 8080 };
  const entry = { Node: node, Service: web, Checks: [{ Node: 'n' }] };
  const entryThere = { ...entry, Node: nodeThere, Service: webThere };
  expect(withWanAddresses([node])).toEqual([nodeThere]);
  expect(withWanAddresses([entry])).toEqual([entryThere]);
  expect(withWanAddresses({ Service: 'web', Nodes: [entry] })).toEqual({ Service: 'web', Nodes: [entryThere] });
  expect(withWanAddresses({ Node: node, Services: [web] })).toEqual({ Node: nodeThere, Services: [webThere] });
  expect(withWanAddresses({ Node: node, Services: { web } })).toEqual({ Node: nodeThere, Services: { web: webThere } });
  const { Address: ServiceAddress, Port: ServicePort, TaggedAddresses: ServiceTaggedAddresses } = web;
  const flat = { ...node, ServiceAddress, ServicePort, ServiceTaggedAddresses };
  const flatThere = { ...flat, Address: '1.2.3.4', ServiceAddress: '1.2.3.5', ServicePort: 8080 };
  expect(withWanAddresses([flat])).toEqual([flatThere]);
});

test.each([
  ['an address of one version of IP is used first', { lan: 'a', wan: 'b', wan_ipv4: 'c' }, 'c'],
  ['also the one in the LAN', { lan_ipv4: 'c', wan: 'b' }, 'c'],
  ['IPv6 comes before IPv4', { wan_ipv4: 'c', wan_ipv6: 'd' }, 'd'],
  ['without any of them nothing changes', { lan: 'a' }, 'x'],
])('%s', (_, TaggedAddresses, Address) => {
  expect(withWanAddresses({ Address: 'x', TaggedAddresses })).toEqual({ Address, TaggedAddresses });
});

test('what has no addresses stays', () => {
  const value = { Node: null, Services: null };
  expect(withWanAddresses(value)).toEqual(value);
  expect(withWanAddresses([{ Node: 'n', Service: 'web', Services: 1 }])).toEqual([
    { Node: 'n', Service: 'web', Services: 1 },
  ]);
});
