import type { AgentConfig } from '@tribune/config';
import type { AddressRules } from '@tribune/platform';

/** Returns where servers may connect for the checks of leased instances and external nodes. */
export const checkNetworksOf = ({ keys: { external_checks: given } }: AgentConfig): AddressRules => ({
  allowedNetworks: given.allowed_networks,
  deniedNetworks: given.denied_networks,
});
