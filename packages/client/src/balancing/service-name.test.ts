import { serviceNameFrom } from './service-name';

it.each([
  ['web.service', { service: 'web' }],
  ['web.service.', { service: 'web' }],
  ['v2.web.service', { service: 'web', tag: 'v2' }],
  ['web.service.dc2', { service: 'web', datacenter: 'dc2' }],
  ['web.service.consul', { service: 'web' }],
  ['v2.web.service.dc2.consul', { service: 'web', tag: 'v2', datacenter: 'dc2' }],
  ['web.service.shop.ns', { service: 'web', namespace: 'shop' }],
  [
    'web.service.eu.ap.shop.ns.dc2.dc.consul',
    { service: 'web', namespace: 'shop', partition: 'eu', datacenter: 'dc2' },
  ],
  ['service.service', { service: 'service' }],
])('%s is a service', (hostname, name) => {
  expect(serviceNameFrom(hostname)).toEqual(name);
});

it.each([
  'service',
  'example.com',
  'web.service.dc2.example.com',
  'web.service.example.com',
  'web.service.a.ns.b.ns',
  'a.b.web.service',
  '.service',
  '..service',
  '10.0.0.1',
])('%s is another host', (hostname) => {
  expect(serviceNameFrom(hostname)).toBeUndefined();
});
