import { isIPv4 } from 'node:net';
import * as ip from '@tribune/platform/address-bytes';

/** 4 or 16 bytes of an address literal; undefined for a host name. IPv4-mapped IPv6 addresses count as IPv4, as in Consul. */
export function addressBytes(text: string): Uint8Array | undefined {
  const bytes = ip.addressBytes(text);
  return bytes && ip.unmapped(bytes);
}

/** One text per address, whatever way it was written: for comparing. */
export const addressKey = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');

/** The address in `1.0.0.10.in-addr.arpa` or `….ip6.arpa` labels (RFC 1035 §3.5, RFC 3596 §2.5); undefined for a part of one. */
export function addressFromReverse(labels: readonly string[]): Uint8Array | undefined {
  const zone = labels.at(-2)?.toLowerCase();
  const digits = labels.slice(0, -2).reverse();
  if (zone === 'in-addr' && digits.length === 4)
    return isIPv4(digits.join('.')) ? Uint8Array.from(digits, Number) : undefined;
  if (zone !== 'ip6' || digits.length !== 32 || !digits.every((digit) => /^[0-9a-f]$/i.test(digit))) return undefined;
  const bytes = Buffer.from(digits.join(''), 'hex');
  return bytes;
}
