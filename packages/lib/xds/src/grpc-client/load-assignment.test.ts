import { TestMesh } from '@tribune/mesh/testing';
import { loadAssignment } from './load-assignment';
import { serviceResources } from './service-resources';

const HERE = { region: 'eu', zone: 'a' };
const instances = (zone, count, healthy = count) =>
  Array.from({ length: count }, (_, place) => ({
    node: { address: `10.0.${zone.charCodeAt(0)}.${place}`, locality: { region: 'eu', zone } },
    service: { address: '', port: 80, weights: { passing: 1, warning: 1 }, locality: null },
    checks: [{ status: place < healthy ? 'passing' : 'critical' }],
  }));
const groups = (...all) =>
  loadAssignment('web', [{ instances: all.flat(), onlyPassing: false, isRemote: false }], {
    locality: HERE,
    isHashed: false,
  }).endpoints.map(({ priority, locality, loadBalancingWeight }) => [priority, locality.zone, loadBalancingWeight]);

test('clients use another zone only while their own cannot be reached', () =>
  expect(groups(instances('a', 2), instances('b', 3))).toEqual([
    [0, 'a', 2],
    [1, 'b', 3],
  ]));

test('when half of a zone has failed, the next one gets three of ten calls', () =>
  expect(groups(instances('a', 4, 2), instances('b', 3))).toEqual([
    [0, 'a', 7_000],
    [0, 'b', 3_000],
  ]));

test('the endpoints in a datacenter are unknown until it answers, even if it then has none', () => {
  const { tables } = new TestMesh().entry({
    Kind: 'service-resolver',
    Name: 'db',
    Redirect: { Datacenter: 'dc2' },
  }).store;
  const sources = {
    tables,
    datacenter: 'dc1',
    locality: null,
    isAllowedByDefault: true,
    compileFilter: () => () => true,
  };
  const unknown = (answer?: []) =>
    serviceResources('db', { ...sources, remote: { names: [], answer: () => answer } }).unknown;
  expect([unknown(), unknown([])]).toEqual([[expect.stringContaining('.dc2.')], []]);
});
