import { proxyDestination, proxyDestinationId, type ServiceInstance } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';

export const isProxy = ({ kind }: ServiceInstance): boolean => kind === 'connect-proxy';

/** A proxy that names no instance stands for all instances of its service on its node. */
export function isSidecarOf(
  proxy: ServiceInstance,
  { node, id, service }: Pick<ServiceInstance, 'node' | 'id' | 'service'>,
): boolean {
  if (!isProxy(proxy) || proxy.node !== node || proxyDestination(proxy) !== service) return false;
  const named = proxyDestinationId(proxy);
  return named === '' || named === id;
}

export const sidecarsOf = ({ services }: ReadTables, instance: ServiceInstance): readonly ServiceInstance[] =>
  services.hasConnectFor(instance.service)
    ? services.onNode(instance.node).filter((proxy) => isSidecarOf(proxy, instance))
    : [];
