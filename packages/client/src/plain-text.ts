import { TribuneError } from './errors';
import { isLoopback } from './transport/rotation';

/** Refuses an address without TLS to which a token would go over the network, unless the address itself asks for that. */
export function requireConsent(address: string, hasToken: boolean): void {
  if (!hasToken || /^(http:\/\/|unix(-abstract)?:)/.test(address) || isLoopback(address.replace(/(:\d+)\/.*/, '$1')))
    return;
  const advice = `Write https://${address} with the agent's TLS port, or http://${address} to allow that`;
  throw new TribuneError('INVALID', `address: ${address} would get the token in plain text. ${advice}`);
}
