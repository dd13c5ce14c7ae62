import { sharedName } from './shared-name';

test.each([
  ['cart', true, 'default', 'cart'],
  ['default/shop/cart', true, 'shop', 'cart'],
  ['default/shop/cart', false, 'default', 'default/shop/cart'],
])('the shared service %s, with namespaces: %s', (name, hasTenants, namespace, service) => {
  expect(sharedName(name, hasTenants)).toEqual({ namespace, service });
});
