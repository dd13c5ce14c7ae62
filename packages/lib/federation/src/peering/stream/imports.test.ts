import { PEER_RESOURCES } from '@tribune/protocol';
import { Imports } from './imports';

const service = (id: string, ...nodes: string[]) => ({
  ...{ type: 'ExportedService' as const, id },
  value: PEER_RESOURCES.ExportedService.encode({ Nodes: nodes.map((Node) => ({ Node: { Node } })) }),
});
const list = (...names: string[]) => ({
  ...{ type: 'ExportedServiceList' as const, id: 'exported-service-list' },
  value: PEER_RESOURCES.ExportedServiceList.encode({ Services: names }),
});

test('services that arrive before the list are stored with it, and the list last', () => {
  const imports = new Imports();
  expect(imports.take(service('web', 'n1'))).toEqual([]);
  expect(imports.take(service('web-sidecar-proxy', 'gw'))).toEqual([]);
  expect(imports.take(list('web'))).toMatchObject([
    { kind: 'instances', service: 'web', instances: [{ Node: { Node: 'n1' } }] },
    { kind: 'instances', service: 'web-sidecar-proxy' },
    { kind: 'services', names: ['web'] },
  ]);
  expect(imports.take(service('web', 'n2'))).toMatchObject([{ service: 'web', instances: [{ Node: { Node: 'n2' } }] }]);
});

describe('the first list of a migrated peer', () => {
  const kinds = (changes) => changes.map(({ kind }) => kind);

  test('waits for the instances that Consul sends after it, and later ones do not', () => {
    const imports = new Imports(true);
    expect(imports.take(list('web', 'api'))).toEqual([]);
    expect(kinds(imports.take(service('web', 'n1')))).toEqual(['instances']);
    expect(kinds(imports.take(service('api')))).toEqual(['instances', 'services']);
    expect(kinds(imports.take(list('web', 'new')))).toEqual(['services']);
  });

  test('stops waiting for a service that never arrives', () => {
    const imports = new Imports(true);
    imports.take(list('too-large'));
    expect(imports.stopWaiting()).toEqual([{ kind: 'services', names: ['too-large'] }]);
    expect(imports.stopWaiting()).toEqual([]);
  });
});

test('a service that is exported no more is not stored, even if it arrives late', () => {
  const imports = new Imports();
  imports.take(list('web', 'api'));
  expect(imports.take(list('api'))).toEqual([{ kind: 'services', names: ['api'] }]);
  expect(imports.take(service('web', 'n1'))).toEqual([]);
});

test('a peer cannot fill the memory of the servers here', () => {
  const imports = new Imports();
  const nodes = Array.from({ length: 60_000 }, () => 'n');
  imports.take(service('web', ...nodes));
  expect(() => imports.take(service('api', ...nodes))).toThrow('the peer exports more than 100000 instances');
});

test('values that are empty on the wire are empty lists', () => {
  const imports = new Imports();
  const value = Buffer.alloc(0);
  imports.take(list('web'));
  expect(imports.take({ type: 'ExportedService', id: 'web', value })).toMatchObject([{ instances: [] }]);
  expect(imports.take({ type: 'ExportedServiceList', id: 'exported-service-list', value })).toMatchObject([
    { names: [] },
  ]);
  expect(imports.take({ type: 'PeeringServerAddresses', id: 'server-addrs', value })).toEqual([]);
});
