import type { RegisteredService } from '@tribune/config-entry';
import type { ServiceInstance } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';

/** What the wildcard of a gateway can stand for: services that are neither proxies nor gateways. */
export function registeredServices(
  instances: Iterable<ServiceInstance>,
  tables: ReadTables,
): readonly RegisteredService[] {
  const services = new Map<string, RegisteredService>();
  for (const { service: name, kind, connectNative, createIndex } of instances) {
    if (kind !== '') continue;
    const known = services.get(name);
    services.set(name, {
      name,
      isInMesh: known?.isInMesh ?? tables.services.hasConnectFor(name),
      isPlain: known?.isPlain === true || !connectNative,
      createIndex: Math.min(known?.createIndex ?? createIndex, createIndex),
    });
  }
  return [...services.values()];
}
