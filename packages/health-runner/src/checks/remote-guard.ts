import { leasedAddressRules } from '@tribune/model';
import { addressGuard, type AddressGuard, type AddressRules } from '@tribune/platform';

const EVERYWHERE = ['0.0.0.0/0', '::/0'];
const REFUSAL = 'is closed to checks from other machines, unless external_checks.allowed_networks lists it';

/**
 * Returns the guard for the checks that a caller on another machine has registered with this agent. Here the allowed networks only
 * open special addresses, or listing loopback would stop the checks of all pods.
 */
export function remoteGuard({ allowedNetworks, deniedNetworks }: AddressRules): AddressGuard {
  const networks = { allowedNetworks: [...EVERYWHERE, ...allowedNetworks], deniedNetworks, refusal: REFUSAL };
  return addressGuard(leasedAddressRules(networks, () => false));
}
