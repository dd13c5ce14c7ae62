import { remoteGuard } from './remote-guard';

const isReached = (address: string, allowedNetworks: string[] = [], deniedNetworks: string[] = []) =>
  remoteGuard({ allowedNetworks, deniedNetworks })(address).then(Boolean, () => false);

test.each(['', '127.0.0.1', '0.0.0.0', '::1', '::ffff:127.0.0.1', '169.254.169.254', 'fe80::1%eth0', 'fd00:ec2::254'])(
  '"%s" is closed',
  async (address) => {
    expect(await isReached(address)).toBe(false);
  },
);

test('allowed networks open special addresses, and close no others', async () => {
  const addresses = ['127.0.0.1', '127.0.0.2', '10.0.0.1', '240.1.0.1', 'fd01::1', '10.9.0.1'];
  const reached = await Promise.all(addresses.map((one) => isReached(one, ['127.0.0.1/32'], ['10.9.0.0/16'])));
  expect(reached).toEqual([true, false, true, true, true, false]);
});
