import type { InterfaceAddress } from './interfaces';
import type { IpAddress } from '@tribune/platform';

/** The first and last address for hosts: in IPv4 without the network and broadcast addresses. */
const usable = ({ family, prefixLength }: IpAddress): bigint => (family === 4 && prefixLength < 31 ? 1n : 0n);

const ATTRIBUTES: Readonly<Record<string, (row: InterfaceAddress) => string | undefined>> = {
  name: ({ name }) => name,
  flags: ({ flags }) => flags.join('|') || '0',
  address: ({ ip }) => ip.address,
  host: ({ ip }) => ip.address,
  string: ({ ip }) => ip.toString(),
  type: ({ ip }) => `IPv${ip.family}`,
  port: () => '0',
  binary: ({ ip }) => ip.value.toString(2).padStart(ip.bits, '0'),
  hex: ({ ip }) => ip.value.toString(16).padStart(ip.bits / 4, '0'),
  octets: ({ ip }) => [...Buffer.from(ip.value.toString(16).padStart(ip.bits / 4, '0'), 'hex')].join(' '),
  network: ({ ip }) => ip.network.address,
  netmask: ({ ip }) => ip.with(ip.mask).address,
  mask_bits: ({ ip }) => String(ip.prefixLength),
  size: ({ ip }) => String(ip.hostMask + 1n),
  first_usable: ({ ip }) => ip.with(ip.network.value + usable(ip)).address,
  last_usable: ({ ip }) => ip.with(ip.last.value - usable(ip)).address,
  broadcast: ({ ip }) => (ip.family === 4 ? ip.last.address : undefined),
  uint32: ({ ip }) => (ip.family === 4 ? String(ip.value) : undefined),
  uint128: ({ ip }) => (ip.family === 6 ? String(ip.value) : undefined),
};

/** The attribute of an interface address that `attr` and `join` name, in any case. */
export function attributeOf(row: InterfaceAddress, name: string): string {
  const key = name.toLowerCase();
  const value = Object.hasOwn(ATTRIBUTES, key) ? ATTRIBUTES[key]!(row) : undefined;
  if (value === undefined) throw new Error(`unsupported attribute name ${JSON.stringify(name)}`);
  return value;
}
