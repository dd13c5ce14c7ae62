/** A namespace in an admin partition. While namespaces are disabled, both are `default`. */
export interface Tenant {
  readonly partition: string;
  readonly namespace: string;
}

export const DEFAULT_NAME = 'default';
export const DEFAULT_TENANT: Tenant = { partition: DEFAULT_NAME, namespace: DEFAULT_NAME };

export const isSameTenant = (a: Tenant, b: Tenant): boolean =>
  a.partition === b.partition && a.namespace === b.namespace;

/** Returns `shop`, or `eu/shop` outside the default partition. */
export const tenantText = ({ partition, namespace }: Tenant): string =>
  partition === DEFAULT_NAME ? namespace : `${partition}/${namespace}`;

/** Returns the name of a service as it is written in `here`: `db`, `billing/db` or `eu/billing/db`, as in intentions. */
export function nameSeenFrom(here: Tenant, name: string, of: Partial<Tenant>): string {
  const namespace = of.namespace || here.namespace;
  if (of.partition && of.partition !== here.partition) return `${of.partition}/${namespace}/${name}`;
  return namespace === here.namespace ? name : `${namespace}/${name}`;
}

/** This is the inverse of {@link nameSeenFrom}. */
export function splitName(here: Tenant, written: string): Tenant & { readonly name: string } {
  const [name = '', namespace = here.namespace, partition = here.partition] = written.split('/').reverse();
  return { partition, namespace, name };
}

/** Returns the DNS name of a service without the domain. */
export function dnsNameOf(service: string, { partition, namespace }: Tenant, datacenter?: string): string {
  const labels = [
    ...(namespace === DEFAULT_NAME ? [] : [namespace, 'ns']),
    ...(partition === DEFAULT_NAME ? [] : [partition, 'ap']),
  ];
  const place = datacenter === undefined ? [] : labels.length === 0 ? [datacenter] : [datacenter, 'dc'];
  return [service, 'service', ...labels, ...place].join('.');
}
