import {
  apiGateway,
  gatewayServices,
  ingressGateway,
  isSameName,
  type LinkedGateway,
  type Stored,
} from '@tribune/config-entry';
import { ENTRY_TOPICS, StoredEntries } from '@tribune/config-entry/stored-entries';
import { namedPort } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { meshServicesNamed } from './mesh-services';

export const GATEWAY_TOPICS = [...ENTRY_TOPICS, { kind: 'catalog' } as const];

export function withOwnerOfPort(service: StoredName): readonly StoredName[] {
  const port = namedPort(service);
  return port ? [service, port.service] : [service];
}

/** Names of the gateways that lead to a service. Clients choose the name, so this never reads all services. */
export function gatewaysTo(
  tables: ReadTables,
  service: StoredName,
  kind: 'api-gateway' | 'ingress-gateway',
): readonly StoredName[] {
  const entries = new StoredEntries(tables);
  const services = withOwnerOfPort(service).flatMap((name) => meshServicesNamed(tables, name));
  const gateways: readonly Stored<LinkedGateway>[] =
    kind === 'api-gateway' ? entries.stored(apiGateway) : entries.stored(ingressGateway);
  return gateways
    .filter((gateway) =>
      gatewayServices(gateway, entries, services).some(({ Service }) => isSameName(Service.Name, service)),
    )
    .map(({ entry }) => entry.Name);
}
