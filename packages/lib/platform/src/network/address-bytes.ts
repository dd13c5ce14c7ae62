import { isIPv4, isIPv6 } from 'node:net';

let library: typeof import('ipaddr.js') | undefined;
/** Many agents never meet an IPv6 address. */
const ipaddr = (): typeof import('ipaddr.js') => (library ??= require('ipaddr.js') as typeof import('ipaddr.js'));

const MAPPED_PREFIX = Buffer.from('00000000000000000000ffff', 'hex');

/** Returns the 4 or 16 bytes of an IP address, without its zone, or undefined for any other text. */
export function addressBytes(text: string): Uint8Array | undefined {
  if (isIPv4(text)) return Uint8Array.from(text.split('.'), Number);
  if (!isIPv6(text)) return undefined;
  // Unlike Go, the library would take `::10.0.0.1` for `::ffff:10.0.0.1`.
  const plain = text.replace(/%.*/, '').replace(/^::(?=\d+\.)/, '0::');
  return Uint8Array.from(ipaddr().IPv6.parse(plain).toByteArray());
}

/** Returns the canonical text of an address (RFC 5952), or undefined unless it has 4 or 16 bytes. */
export function addressText(bytes: Uint8Array): string | undefined {
  if (bytes.length === 4) return bytes.join('.');
  return bytes.length === 16 ? new (ipaddr().IPv6)([...bytes]).toRFC5952String() : undefined;
}

/** As in Go, an IPv4-mapped IPv6 address stands for the IPv4 address. */
export const unmapped = (bytes: Uint8Array): Uint8Array =>
  bytes.length === 16 && MAPPED_PREFIX.equals(bytes.subarray(0, 12)) ? bytes.subarray(12) : bytes;
