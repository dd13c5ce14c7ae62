import { addressTest } from './address-guard';

const allowedOf = (allowedNetworks: string[], deniedNetworks: string[], addresses: string[]): string[] =>
  addresses.filter(addressTest({ allowedNetworks, deniedNetworks }));

const SPECIAL = [
  ...['127.0.0.1', '0.0.0.0', '169.254.7.7', '224.0.0.9', '255.255.255.255'],
  ...['::1', '::', 'fe80::7%eth0', 'ff02::7', '::ffff:127.0.0.1', '::ffff:7f00:1', '0:0:0:0:0:0:0:1'],
];
const ORDINARY = ['10.1.2.3', '192.0.2.1', '2001:db8::1', '::ffff:10.1.2.3'];

test.each([[[]], [['0.0.0.0/0', '::/0']], [['0.0.0.0/1', '128.0.0.0/1', '::/8', '2000::/3']]])(
  'with the allowed networks %j, only ordinary addresses are reached',
  (allowed) => {
    expect(allowedOf(allowed, [], [...SPECIAL, ...ORDINARY, 'db.test'])).toEqual(ORDINARY);
  },
);

test('allowed networks exclude all others, and can name special addresses', () => {
  expect(allowedOf(['10.0.0.0/8', '127.0.0.1/32'], [], ['127.0.0.1', '127.0.0.2', '::1', ...ORDINARY])).toEqual([
    '127.0.0.1',
    '10.1.2.3',
    '::ffff:10.1.2.3',
  ]);
});

test('a denied network wins, in any notation of the address', () => {
  const addresses = ['10.1.2.3', '::ffff:a01:203', '10.2.0.1', '127.0.0.1'];
  expect(allowedOf(['10.0.0.0/8', '127.0.0.0/8'], ['10.1.0.0/16', '127.0.0.1/32'], addresses)).toEqual(['10.2.0.1']);
});
