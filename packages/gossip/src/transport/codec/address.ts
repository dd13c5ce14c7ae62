import { assert } from '@tribune/platform';
import * as ip from '@tribune/platform/address-bytes';
import { malformed } from './wire-error';

/** 4 or 16 bytes to canonical text; an IPv4-mapped IPv6 address becomes the IPv4 address. */
export function addressText(bytes: Buffer): string {
  const text = ip.addressText(ip.unmapped(bytes));
  if (text === undefined) throw malformed(`an address has 4 or 16 bytes, not ${bytes.length}`);
  return text;
}

/** IPv4 text to 4 bytes, IPv6 text to 16. */
export function addressBytes(host: string): Buffer {
  const bytes = ip.addressBytes(host);
  assert(bytes, 'a member address is an IP address');
  return Buffer.from(bytes);
}

/** Converts an address to the text that is compared. */
export const canonicalAddress = (host: string): string => addressText(addressBytes(host));
