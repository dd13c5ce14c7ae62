import { PEER_RESOURCES, type InstanceRecord } from '@tribune/protocol';
import { Harness } from '@tribune/state-store/testing';
import { importedTables } from './imported-tables';
import {
  allImported,
  importedInstances,
  importedMesh,
  importedNames,
  instanceEntries,
  serviceEntries,
  type ImportedEntry,
} from './imported-rows';

/** As Consul 1.22.7 has sent them. */
const RECORDED = {
  web: 'CmwKExICbjEaCDEwLjAuMC4xIgNkYzESGBIDd2ViGgN3ZWIiAWE4UEIECAEQAYIBABo7CgJuMRIRd2ViOm92ZXJhbGwtY2hlY2saDW92ZXJhbGwtY2hlY2siB3Bhc3Npbmc6A3dlYkIDd2ViagA=',
  'web-sidecar-proxy':
    'Cu8CChMSAmd3GggxMC4wLjAuOSIDZGMxEtcCCg1jb25uZWN0LXByb3h5Ehx3ZWItc2lkZWNhci1wcm94eS1pbnN0YW5jZS0wGhF3ZWItc2lkZWNhci1wcm94eTj7QUIECAEQAVoVCgN3ZWISDndlYi1pbnN0YW5jZS0wYvEBIu4BCk13ZWIuZGVmYXVsdC5kZWZhdWx0LnRyaWIuZXh0ZXJuYWwuYTE2OGE3ZWYtYjk2NC1lZmJiLTZlYzMtOGM1NGFhMzZhYmM5LmNvbnN1bBJOc3BpZmZlOi8vYTE2OGE3ZWYtYjk2NC1lZmJiLTZlYzMtOGM1NGFhMzZhYmM5LmNvbnN1bC9ucy9kZWZhdWx0L2RjL2RjMS9zdmMvd2ViEkhzcGlmZmU6Ly9hMTY4YTdlZi1iOTY0LWVmYmItNmVjMy04YzU0YWEzNmFiYzkuY29uc3VsL2dhdGV3YXkvbWVzaC9kYy9kYzEaA3RjcIIBAA==',
};
const recorded = (name: keyof typeof RECORDED): readonly InstanceRecord[] =>
  PEER_RESOURCES.ExportedService.decode(Buffer.from(RECORDED[name], 'base64')).Nodes!;

function scene() {
  const harness = new Harness();
  const write = (entries: readonly ImportedEntry[]): number => {
    for (const { kind, name, value } of entries)
      harness.apply(
        value === undefined ? { type: 'entry-delete', kind, name } : { type: 'entry-set', kind, name, value },
      );
    return entries.length;
  };
  const instances = (service: string, given: readonly InstanceRecord[]): number =>
    write(instanceEntries(harness.tables, 'east', { service, instances: given }));
  const services = (...names: string[]): number => write(serviceEntries(harness.tables, 'east', names));
  return { harness, instances, services };
}

test('what Consul has sent is found as an instance of the peer, and written once', () => {
  const { harness, instances, services } = scene();
  expect(instances('web', recorded('web'))).toBe(1);
  expect(instances('web', recorded('web'))).toBe(0);
  services('web');
  expect(importedNames(harness.tables, 'east')).toEqual(['web']);
  expect(importedInstances(harness.tables, 'east', 'WEB')).toMatchObject([
    {
      node: { node: 'n1', address: '10.0.0.1', datacenter: 'dc1' },
      service: { id: 'web', service: 'web', tags: ['a'], port: 80, weights: { passing: 1, warning: 1 } },
      checks: [{ checkId: 'web:overall-check', status: 'passing', serviceId: 'web' }],
    },
  ]);
  const { tables, index, watch } = importedTables(harness.tables, 'east', 'web');
  expect(tables.services.named('web')).toHaveLength(1);
  expect([index, watch[0]]).toEqual([2, 'entries/peer-instances/east/web']);
});

test('only what has changed is written, and what a peer exports no more is deleted', () => {
  const { harness, instances, services } = scene();
  const [one] = recorded('web');
  const other = { ...one!, Node: { ...one!.Node, Node: 'n2' } };
  const isIll = { ...other, Checks: [{ ...one!.Checks![0], Status: 'maintenance' }] };
  expect(instances('web', [one!, other])).toBe(2);
  expect(instances('web', [one!, isIll])).toBe(1);
  expect(importedInstances(harness.tables, 'east', 'web').map(({ checks }) => checks[0]!.status)).toEqual([
    'passing',
    'critical',
  ]);
  expect(instances('web', [isIll])).toBe(1);
  instances('api', [one!]);
  expect(services('web')).toBe(2);
  expect(allImported(harness.tables, 'east')).toHaveLength(2);
});

test('proxies learn from the mesh gateways of the peer how its services are reached', () => {
  const { harness, instances, services } = scene();
  instances('web', recorded('web'));
  instances('web-sidecar-proxy', recorded('web-sidecar-proxy'));
  services('web', 'plain');
  expect(importedMesh(harness.tables, 'east')).toEqual({
    ownName: 'trib',
    gateways: [{ address: '10.0.0.9', port: 8443, isHealthy: true, weight: 1 }],
    services: [{ name: 'web', protocol: 'tcp' }],
  });
  expect(importedTables(harness.tables, 'east', 'web').tables.services.connectFor('web')).toHaveLength(1);
});

test('a gateway works if it does so for one service, and a service without one is down', () => {
  const { harness, instances, services } = scene();
  const [gateway] = recorded('web-sidecar-proxy');
  const Checks = [{ CheckID: 'overall-check', Status: 'critical', ServiceID: gateway!.Service!['ID'] }];
  instances('api-sidecar-proxy', [{ ...gateway!, Checks }]);
  instances('web-sidecar-proxy', [gateway!]);
  services('api', 'web');
  expect(importedMesh(harness.tables, 'east')).toMatchObject({
    gateways: [{ address: '10.0.0.9', isHealthy: true }],
    services: [{ name: 'api', isDown: true }, { name: 'web' }],
  });
});
