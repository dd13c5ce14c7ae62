import { gatewayServiceRecord, gatewayServices, type RegisteredService } from './gateway-services';
import { apiGateway } from './kinds/api-gateway';
import { ingressGateway } from './kinds/ingress-gateway';
import { terminatingGateway } from './kinds/terminating-gateway';
import { entriesOf } from './testing/entries';

const service = (name: string, more: Partial<RegisteredService> = {}): RegisteredService => ({
  name,
  isInMesh: true,
  isPlain: true,
  createIndex: 5,
  ...more,
});

const DEFAULTS = [
  { Kind: 'service-defaults', Name: 'api', Protocol: 'http' },
  { Kind: 'service-defaults', Name: 'web', Protocol: 'http' },
  { Kind: 'service-defaults', Name: 'bank', Destination: { Addresses: ['bank.example'], Port: 443 } },
];

test('an ingress gateway with a wildcard serves all services of the mesh that speak its protocol', () => {
  const entries = entriesOf(...DEFAULTS, {
    Kind: 'ingress-gateway',
    Name: 'gate',
    Listeners: [{ Port: 80, Protocol: 'http', Services: [{ Name: '*' }, { Name: 'web', Hosts: ['w'] }] }],
  } as never);
  const gateway = { entry: entries.get(ingressGateway, 'gate')!, createIndex: 7, modifyIndex: 7 };
  const services = [
    service('api', { createIndex: 9 }),
    service('web'),
    service('consul'),
    service('db'),
    service('old', { isInMesh: false }),
  ];
  const common = { Gateway: { Name: 'gate' }, GatewayKind: 'ingress-gateway', Port: 80, Protocol: 'http' };
  expect(gatewayServices(gateway, entries, services).map((one) => gatewayServiceRecord.print(one))).toEqual([
    { ...common, Service: { Name: 'api' }, FromWildcard: true, CreateIndex: 9, ModifyIndex: 9 },
    { ...common, Service: { Name: 'web' }, Hosts: ['w'], CreateIndex: 7, ModifyIndex: 7 },
  ]);
});

test('a terminating gateway with a wildcard serves services without a proxy and destinations', () => {
  const entries = entriesOf(...DEFAULTS, {
    Kind: 'terminating-gateway',
    Name: 'exit',
    Services: [
      { Name: '*', CAFile: '/ca' },
      { Name: 'later', DisableAutoHostRewrite: true },
    ],
  } as never);
  const gateway = { entry: entries.get(terminatingGateway, 'exit')!, createIndex: 7, modifyIndex: 7 };
  const rows = gatewayServices(gateway, entries, [service('db'), service('native', { isPlain: false })]);
  expect(rows.map(({ Service, ServiceKind, CAFile }) => [Service.Name, ServiceKind, CAFile])).toEqual([
    ['bank', 'destination', '/ca'],
    ['db', 'service', '/ca'],
    ['later', '', ''],
  ]);
});

test('an API gateway serves the registered services to which its routes lead', () => {
  const bound = (Name: string, Kind: string) => ({ Name, Routes: [{ Kind, Name: 'shop' }] });
  const Listeners = [
    { Name: 'in', Port: 80, Protocol: 'http' },
    { Name: 'raw', Port: 81, Protocol: 'tcp' },
  ];
  const entries = entriesOf(
    { Kind: 'api-gateway', Name: 'gate', Listeners } as never,
    {
      Kind: 'bound-api-gateway',
      Name: 'gate',
      Listeners: [bound('in', 'http-route'), bound('raw', 'tcp-route')],
    } as never,
    { Kind: 'tcp-route', Name: 'shop', Services: [{ Name: 'db' }] } as never,
    {
      Kind: 'http-route',
      Name: 'shop',
      Hostnames: ['shop.example'],
      Rules: [{ Services: [{ Name: 'web' }, { Name: 'later' }] }, { Services: [{ Name: 'web' }] }],
    } as never,
  );
  const gateway = { entry: entries.get(apiGateway, 'gate')!, createIndex: 7, modifyIndex: 7 };
  const rows = gatewayServices(gateway, entries, [service('web'), service('api'), service('db')]);
  const common = { Gateway: { Name: 'gate' }, GatewayKind: 'api-gateway', CreateIndex: 7, ModifyIndex: 7 };
  expect(rows.map((one) => gatewayServiceRecord.print(one))).toEqual([
    { ...common, Port: 81, Protocol: 'tcp', Service: { Name: 'db' } },
    { ...common, Port: 80, Protocol: 'http', Service: { Name: 'web' }, Hosts: ['shop.example'] },
  ]);
});
