import { namedPort, portNameOf } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import type { Entries } from './entries';
import { serviceDefaults, type ServiceDefaults } from './kinds/service-defaults';
import { serviceResolver, type Failover, type ServiceResolver } from './kinds/service-resolver';

/** Named ports without an entry of their own follow that of their service. */
export function defaultsOf(entries: Entries, name: StoredName): ServiceDefaults | undefined {
  const port = namedPort(name);
  return entries.get(serviceDefaults, name) ?? (port && entries.get(serviceDefaults, port.service));
}

/** The same. Services that the entry leads to are reached at the same port there. */
export function resolverOf(entries: Entries, name: StoredName): ServiceResolver | undefined {
  const own = entries.get(serviceResolver, name);
  const port = own ? undefined : namedPort(name);
  const shared = port && entries.get(serviceResolver, port.service);
  return shared ? atPort(shared, port.port) : own;
}

function atPort(entry: ServiceResolver, port: string): ServiceResolver {
  const there = <T extends { readonly Service: StoredName }>(one: T): T => ({
    ...one,
    Service: one.Service === '' || namedPort(one.Service) ? one.Service : portNameOf(one.Service, port),
  });
  const failover = (one: Failover): Failover => ({ ...there(one), Targets: one.Targets?.map(there) ?? null });
  return {
    ...entry,
    Redirect: entry.Redirect && there(entry.Redirect),
    Failover:
      entry.Failover && Object.fromEntries(Object.entries(entry.Failover).map(([name, one]) => [name, failover(one)])),
  };
}
