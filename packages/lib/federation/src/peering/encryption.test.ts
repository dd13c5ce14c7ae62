import { exposedAddress, usableAddresses } from './encryption';

test.each([
  [[], ['127.0.0.1:8502', '[::1]:8502', 'localhost:8502'], undefined],
  [[], ['127.0.0.1:8502', '10.0.0.1:8502'], '10.0.0.1:8502'],
  [[], ['lb.example.com:8502'], 'lb.example.com:8502'],
  [['a CA'], ['10.0.0.1:8503'], undefined],
])('with the authorities %j, %j expose %s', (authorities, addresses, exposed) => {
  expect(exposedAddress({ authorities, addresses })).toBe(exposed);
});

test.each([
  [[], '10.0.0.2:8502'],
  [['a CA'], '10.0.0.2:8503'],
])('a contact with the authorities %j follows a server to %s', (authorities, address) => {
  const contact = { authorities, addresses: ['10.0.0.1:8502'], serverName: '' };
  expect(usableAddresses(contact, ['10.0.0.2:8503'])).toEqual([address]);
});
