import { listenDualStack, unmappedAddress } from './dual-stack';

const machineWith =
  (...hosts: string[]) =>
  (host: string): Promise<string> =>
    hosts.includes(host) ? Promise.resolve(host) : Promise.reject(new Error(`cannot bind ${host}`));

test('the IPv4 wildcard binds both families, or IPv4 on a machine without IPv6', async () => {
  expect(await listenDualStack('0.0.0.0', machineWith('::', '0.0.0.0'))).toBe('::');
  expect(await listenDualStack('0.0.0.0', machineWith('0.0.0.0'))).toBe('0.0.0.0');
  expect(await listenDualStack('10.0.0.1', machineWith('::', '10.0.0.1'))).toBe('10.0.0.1');
  await expect(listenDualStack('0.0.0.0', machineWith())).rejects.toThrow('cannot bind 0.0.0.0');
});

test('an IPv4 client of such a socket keeps its address', () => {
  const addresses = ['::ffff:10.0.0.1', '::ffff:10.0.0.1:80', '::ffff:1', '::1'];
  expect(addresses.map(unmappedAddress)).toEqual(['10.0.0.1', '10.0.0.1:80', '::ffff:1', '::1']);
});
