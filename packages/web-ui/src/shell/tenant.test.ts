import { DEFAULT_TENANT, dnsNameOf, nameSeenFrom, splitName } from './tenant';

const shop = { partition: 'default', namespace: 'shop' };
const abroad = { partition: 'eu', namespace: 'shop' };

test.each([
  [shop, 'db'],
  [DEFAULT_TENANT, 'default/db'],
  [abroad, 'eu/shop/db'],
])('a service of %j is written %s in the namespace shop', (of, written) => {
  expect(nameSeenFrom(shop, 'db', of)).toBe(written);
  expect(splitName(shop, written)).toEqual({ ...of, name: 'db' });
});

test.each([
  [DEFAULT_TENANT, undefined, 'db.service'],
  [DEFAULT_TENANT, 'dc2', 'db.service.dc2'],
  [shop, undefined, 'db.service.shop.ns'],
  [abroad, 'dc2', 'db.service.shop.ns.eu.ap.dc2.dc'],
])('the DNS name in %j and the datacenter %s is %s', (of, datacenter, name) => {
  expect(dnsNameOf('db', of, datacenter)).toBe(name);
});
