import { isNetwork, Networks } from './networks';

test('an address is in one of the networks or in none', () => {
  const networks = new Networks(['10.0.0.0/8', ' 192.168.1.7/32', 'fd00::/8']);
  for (const inside of ['10.255.0.1', '192.168.1.7', 'fd12::1', '::ffff:10.1.1.1'])
    expect([inside, networks.has(inside)]).toEqual([inside, true]);
  for (const outside of ['11.0.0.1', '192.168.1.8', 'fe80::1', '', 'localhost'])
    expect([outside, networks.has(outside)]).toEqual([outside, false]);
});

test('only CIDR notation is a network', () => {
  expect(['0.0.0.0/0', '::/0', '10.1.2.3/24'].filter((text) => !isNetwork(text))).toEqual([]);
  expect(['', '10.0.0.1', '10.0.0.0/33', '10.0.0/8', 'x/8', '10.0.0.0/8/9'].filter(isNetwork)).toEqual([]);
  expect(() => new Networks(['10.0.0.1'])).toThrow('"10.0.0.1" is not a network');
});
