import {
  gatewayServices,
  type GatewayService,
  type IngressGateway,
  type Stored,
  type TerminatingGateway,
} from '@tribune/config-entry';
import { isWildcard } from '@tribune/model';
import type { Surroundings } from '../surroundings';

/** The services behind a gateway. All services are only looked at where the gateway has a wildcard. */
export function servedBy(
  gateway: Stored<IngressGateway | TerminatingGateway>,
  { configuration, catalog }: Surroundings,
): readonly GatewayService[] {
  const { entry } = gateway;
  const named =
    'Listeners' in entry ? (entry.Listeners ?? []).flatMap(({ Services }) => Services ?? []) : entry.Services;
  const hasWildcard = (named ?? []).some(({ Name }) => isWildcard(Name));
  const services = hasWildcard
    ? catalog.registeredServices()
    : (named ?? []).flatMap(({ Name }) => catalog.registeredService(Name));
  return gatewayServices(gateway, configuration.entries, services);
}
