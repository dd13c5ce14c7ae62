import { isLoopback, splitHostPort } from '@tribune/platform';
import type { PeerContact } from './peering';

/** Returns an address of a contact at which secrets and services would cross the network in plain text, if it has one. */
export function exposedAddress({ authorities, addresses }: Omit<PeerContact, 'serverName'>): string | undefined {
  if (authorities.length > 0) return undefined;
  return addresses.find((address) => {
    const { host = '' } = splitHostPort(address) ?? {};
    return host !== 'localhost' && !isLoopback(host);
  });
}

/**
 * Returns a contact's addresses after the peer has announced these. A peer that has since opened a port with TLS announces that
 * one, which a contact without authorities cannot use.
 */
export function usableAddresses(
  { authorities, addresses }: PeerContact,
  announced: readonly string[],
): readonly string[] {
  const port = authorities.length === 0 ? splitHostPort(addresses[0] ?? '')?.port : undefined;
  return port === undefined ? announced : announced.map((address) => address.replace(/:\d+$/, `:${port}`));
}
