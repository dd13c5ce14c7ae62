import { qualify, tenant } from '@tribune/tenancy';
import { agentIdentity, gatewayIdentity, identifiedService, serviceIdentity } from './identity';
import {
  chainTargetId,
  ingressHost,
  peerInServerName,
  peeredServerName,
  resourceName,
  serviceServerName,
} from './mesh-names';

const namesOf = (service: string) => [
  serviceServerName({ service, subset: 'v1', datacenter: 'dc1' }, 'T'),
  chainTargetId({ service, subset: '', datacenter: 'dc1' }, ''),
  peeredServerName(service, 'west', 'T'),
  ingressHost(service),
  resourceName(service),
  serviceIdentity('T', 'dc1', service),
];

test.each([
  [
    tenant(),
    [
      'v1.web.default.dc1.internal.T',
      'web.default.default.dc1',
      'web.default.default.west.external.T',
      'web.ingress.*',
      'web',
      'spiffe://T/ns/default/dc/dc1/svc/web',
    ],
  ],
  [
    tenant('', 'a'),
    [
      'v1.web.a.dc1.internal.T',
      'web.a.default.dc1',
      'web.a.default.west.external.T',
      'web.ingress.a.*',
      'default/a/web',
      'spiffe://T/ns/a/dc/dc1/svc/web',
    ],
  ],
  [
    tenant('eu', 'a'),
    [
      'v1.web.a.eu.dc1.internal-v1.T',
      'web.a.eu.dc1',
      'web.a.eu.west.external.T',
      'web.ingress.a.*',
      'eu/a/web',
      'spiffe://T/ap/eu/ns/a/dc/dc1/svc/web',
    ],
  ],
])('the names of a service in %j', (of, names) => {
  expect(namesOf(qualify(of, 'web'))).toEqual(names);
  expect(peerInServerName(names[2]!)).toBe('west');
  expect(identifiedService(names[5]!)).toBe(qualify(of, 'web'));
});

test('gateways and agents have their partition in their identity', () => {
  expect(gatewayIdentity('T', 'dc1', 'eu')).toBe('spiffe://T/ap/eu/gateway/mesh/dc/dc1');
  expect(agentIdentity('T', 'dc1', qualify(tenant('eu'), 'n1'))).toBe('spiffe://T/ap/eu/agent/client/dc/dc1/id/n1');
});

test.each(['/ns/*/dc/dc1/svc/web', '/ns/a%1Fb/dc/dc1/svc/web', '/ns/default/dc/dc1/svc/%1Fdefault%1Fa%1Fweb'])(
  '%s names no service',
  (path) => {
    expect(identifiedService(`spiffe://T${path}`)).toBeUndefined();
  },
);
