import {
  agentIdentity,
  gatewayIdentity,
  identifiedService,
  readIdentity,
  serverIdentity,
  serviceIdentity,
} from './identity';

const DOMAIN = '11111111-2222-3333-4444-555555555555.consul';

test.each([
  [serviceIdentity(DOMAIN, 'dc1', 'web'), 'web'],
  [serviceIdentity(DOMAIN, 'dc1', 'a/b c'), 'a/b c'],
  [`spiffe://${DOMAIN}/ap/default/ns/default/dc/dc1/svc/web`, 'web'],
  [agentIdentity(DOMAIN, 'dc1', 'n1'), ''],
  [gatewayIdentity(DOMAIN, 'dc1'), ''],
  [`spiffe://${DOMAIN}/agent/server/dc/dc1`, ''],
  [`spiffe://${DOMAIN}`, ''],
  [`https://${DOMAIN}/ns/default/dc/dc1/svc/web`, undefined],
  [`spiffe://${DOMAIN}/ns/default/dc/dc1/svc/web/more`, undefined],
  [`spiffe://${DOMAIN}/ns/default/dc/dc1/svc/%zz`, undefined],
  ['fake', undefined],
])('%s identifies %p', (uri, service) => {
  expect(identifiedService(uri)).toBe(service);
});

test.each([
  [serviceIdentity(DOMAIN, 'dc1', 'a/b c'), { kind: 'service', datacenter: 'dc1', name: 'a/b c' }],
  [`spiffe://${DOMAIN}/ap/one/ns/two/dc/dc1/svc/web`, { kind: 'service', partition: 'one', namespace: 'two' }],
  [agentIdentity(DOMAIN, 'dc2', 'n 1'), { kind: 'agent', datacenter: 'dc2', name: 'n 1' }],
  [gatewayIdentity(DOMAIN, 'dc1'), { kind: 'mesh-gateway', datacenter: 'dc1', name: '' }],
  [serverIdentity(DOMAIN, 'dc1'), { kind: 'server', datacenter: 'dc1' }],
  [`spiffe://${DOMAIN}`, { kind: 'authority', datacenter: '' }],
])('%s is read', (uri, expected) => {
  expect(readIdentity(uri)).toMatchObject({ trustDomain: DOMAIN, ...expected });
});
