import { addressSpellings } from '../testing/address-spellings';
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

// These addresses are only input to the pure function. Nothing connects to them.
test.each([
  '127.0.0.1',
  '127.3.2.1',
  '0.0.0.0',
  '169.254.169.254',
  '169.254.170.2',
  '100.100.100.200',
  '168.63.129.16',
])('no spelling of %s is allowed by default', (address) => {
  expect(allowedOf([], [], [...addressSpellings(address), `64:ff9b::${address}`, `::${address}`])).toEqual([]);
});

test('no spelling of a special IPv6 address is allowed by default', () => {
  const metadata = ['fd00:ec2::254', 'FD00:0EC2:0:0:0:0:0:0254', 'fd00:ec2::254%1', 'fd20:ce::254'];
  expect(allowedOf([], [], [...metadata, '::0.0.0.1', '0::1', '::1%lo', 'FE80::1', 'febf::1'])).toEqual([]);
});

test('no spelling leads into a denied network, or out of the allowed ones', () => {
  expect(allowedOf([], ['10.1.0.0/16'], [...addressSpellings('10.1.2.3'), '64:ff9b::10.1.2.3'])).toEqual([]);
  expect(allowedOf(['10.2.0.0/16'], [], addressSpellings('10.1.2.3'))).toEqual([]);
  expect(allowedOf([], [], ['64:ff9b::10.1.2.3'])).toHaveLength(1);
});

test('both lists apply to an exempt address', () => {
  const isAllowed = (allowedNetworks: string[], deniedNetworks: string[]) =>
    addressTest({ allowedNetworks, deniedNetworks, isExempt: () => true })('127.0.0.1');
  expect([isAllowed([], []), isAllowed(['10.0.0.0/8'], []), isAllowed([], ['127.0.0.0/8'])]).toEqual([
    true,
    false,
    false,
  ]);
});
