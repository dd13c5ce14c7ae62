import { networkInterfaces } from 'node:os';
import { systemInterfaces } from '@tribune/config';

test('lists every address that Node knows, with its network', () => {
  const found = systemInterfaces().map(({ name, ip }) => `${name} ${ip.address}/${ip.prefixLength}`);
  const known = Object.entries(networkInterfaces()).flatMap(([name, list]) =>
    list!.map(({ cidr }) => `${name} ${cidr}`),
  );
  expect(found).toEqual(expect.arrayContaining(known));
});
