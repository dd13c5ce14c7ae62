import type { ServiceInstance } from '@tribune/model';
import type { ReadTables } from '../tables/tables';

/** What a datacenter has, as Consul counts it. */
export interface Usage {
  readonly services: number;
  readonly instances: number;
  /** Instances of the service mesh, by Consul's names of kinds. */
  readonly meshInstances: Readonly<Record<string, number>>;
  /** Without proxies, gateways and the `consul` service. */
  readonly billable: number;
  readonly nodes: number;
}

export const usageOf = ({ services, nodes }: ReadTables): Usage => ({
  ...usageOfInstances(services.rows()),
  nodes: nodes.size,
});

export function usageOfInstances(rows: Iterable<ServiceInstance>): Omit<Usage, 'nodes'> {
  const names = new Set<string>();
  const byKind: Record<string, number> = {
    'api-gateway': 0,
    'connect-native': 0,
    'connect-proxy': 0,
    'ingress-gateway': 0,
    'mesh-gateway': 0,
    'terminating-gateway': 0,
  };
  let billable = 0;
  let instances = 0;
  for (const instance of rows) {
    instances++;
    names.add(instance.service.toLowerCase());
    if (instance.connectNative) byKind['connect-native']!++;
    if (instance.kind in byKind) byKind[instance.kind]!++;
    if (isBillable(instance)) billable++;
  }
  return { services: names.size, instances, meshInstances: byKind, billable };
}

const isBillable = ({ kind, service }: ServiceInstance): boolean => kind === '' && service !== 'consul';
