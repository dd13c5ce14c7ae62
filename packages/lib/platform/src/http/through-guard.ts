import { isIP, type LookupFunction } from 'node:net';
import type { AddressGuard } from '../network/address-guard';
import type { Asked } from './send-request';
import { proxyOf, throughProxy } from './through-proxy';

/**
 * Returns the request as it is sent to the address that the guard allows, or rejects. A proxy of the environment is still used. It
 * resolves names by itself, so the guard then sees only IP addresses.
 */
export async function throughGuard(asked: Asked, guard: AddressGuard | undefined): Promise<Asked> {
  if (!guard) return throughProxy(asked);
  const host = asked.hostname ?? '';
  if (proxyOf(asked) && isIP(host) === 0) return throughProxy(asked);
  const address = await guard(host);
  if (isIP(host) !== 0) return throughProxy(asked);
  const family = isIP(address);
  const lookup: LookupFunction = (_host, { all }, found) =>
    process.nextTick(() => (all ? found(null, [{ address, family }]) : found(null, address, family)));
  // A pooled connection could lead to an earlier address of the same name.
  return { ...asked, lookup, agent: false };
}
