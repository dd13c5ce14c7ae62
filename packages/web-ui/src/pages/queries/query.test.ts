import { failoverText, nameOf } from './query';

test.each([
  [{}, ''],
  [{ NearestN: 2, Datacenters: ['dc9'] }, 'the 2 nearest datacenters, then dc9'],
  [{ Targets: [{ Peer: 'east' }, { Datacenter: 'dc2', Namespace: 'shop' }] }, 'peer east, then dc2 namespace shop'],
])('the failover %j', (Failover, text) => expect(failoverText({ Service: { Failover } })).toBe(text));

test('a template is named by its prefix, and a query without a name by its ID', () => {
  expect(nameOf({ ID: '1', Name: 'geo-', Template: { Type: 'name_prefix_match' } })).toBe('geo-*');
  expect(nameOf({ ID: '1', Name: '', Template: { Type: '' } })).toBe('1');
});
