import { decodedName, tenantOf } from '@tribune/tenancy';
import type { JsonObject } from '../json/json-value';

interface Proxied {
  readonly id: string;
  readonly proxy: JsonObject | null;
}

/** An upstream that names no tenant is stored without one. With tenants, it is printed with that of its proxy. */
export function withUpstreamTenants<Instance extends Proxied>(instance: Instance, hasTenants: boolean): Instance {
  const upstreams = hasTenants ? instance.proxy?.Upstreams : undefined;
  if (!Array.isArray(upstreams)) return instance;
  const { partition, namespace } = tenantOf(decodedName(instance.id));
  const Upstreams = (upstreams as readonly JsonObject[]).map((upstream) =>
    upstream.DestinationType === 'prepared_query'
      ? upstream
      : {
          ...upstream,
          DestinationNamespace: upstream.DestinationNamespace || namespace,
          DestinationPartition: upstream.DestinationPartition || partition,
        },
  );
  return { ...instance, proxy: { ...instance.proxy, Upstreams } };
}

/** Makes the record of an instance print it {@link withUpstreamTenants}. */
export function printingUpstreamTenants<Described extends { print(instance: Proxied, hasTenants: boolean): unknown }>(
  type: Described,
): Described {
  const print = type.print.bind(type);
  return Object.assign(type, {
    print: (instance: Proxied, hasTenants: boolean) => print(withUpstreamTenants(instance, hasTenants), hasTenants),
  });
}
