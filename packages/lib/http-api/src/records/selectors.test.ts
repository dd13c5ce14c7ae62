import { selectorsOf } from '../type';
import { checkRecord } from './check';
import { nodeInfoRecord, serviceHealthRecord } from './health';
import { instanceRecord, serviceNodeRecord } from './instance';
import { nodeRecord } from './node';

const namesIn = (type: Parameters<typeof selectorsOf>[0]): string => Object.keys(selectorsOf(type)).sort().join(' ');

// As in Consul.
test.each([
  ['nodes', nodeRecord, 'Address Datacenter ID Meta Node PeerName TaggedAddresses'],
  [
    'instances',
    instanceRecord,
    'Address Connect EnableTagOverride ID Kind Meta PeerName Port Proxy Service SocketPath TaggedAddresses Tags Weights',
  ],
  [
    'instances with their node',
    serviceNodeRecord,
    'Address Datacenter ID Node NodeMeta PeerName ServiceAddress ServiceConnect ServiceEnableTagOverride ServiceID ServiceKind ServiceMeta ServiceName ServicePort ServiceProxy ServiceSocketPath ServiceTaggedAddresses ServiceTags ServiceWeights TaggedAddresses',
  ],
  [
    'checks',
    checkRecord,
    'CheckID ExposedPort Interval Name Node Notes Output PeerName ServiceID ServiceName ServiceTags Status Timeout Type',
  ],
  ['the health of instances', serviceHealthRecord, 'Checks Node Service'],
  ['nodes in the web UI', nodeInfoRecord, 'Address Checks ID Meta Node PeerName Services TaggedAddresses'],
])('filters can select these members of %s', (_what, type, names) => {
  expect(namesIn(type)).toBe(names);
});

test('what is in a list or a map has the operators of its kind', () => {
  const { Tags: tags, Proxy: proxy, TaggedAddresses: addresses } = selectorsOf(instanceRecord);
  expect(tags).toEqual({ kind: 'strings' });
  expect(addresses).toMatchObject({ kind: 'map', item: { kind: 'struct', members: { Port: { kind: 'int' } } } });
  expect(proxy).toMatchObject({ members: { Upstreams: { kind: 'structs' }, Expose: { kind: 'struct' } } });
});
