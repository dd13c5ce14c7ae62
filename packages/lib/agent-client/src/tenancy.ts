/** The members that name the tenant of an object. Responses have them only while namespaces are enabled. */
export type Tenancy = {
  readonly Namespace?: string;
  readonly Partition?: string;
};

/** Returns the members of these names. An empty name is left out, so that the server chooses it. */
export const tenancyNamed = (namespace: string | undefined, partition: string | undefined): Tenancy => ({
  ...(namespace && { Namespace: namespace }),
  ...(partition && { Partition: partition }),
});

/** Returns the tenant of any object of a response. */
export function tenancyOf(object: object): Tenancy {
  const { Namespace, Partition } = object as Tenancy;
  return tenancyNamed(Namespace, Partition);
}

/** Returns the parameters that address a tenant. The flags of the command apply to a part that is absent. */
export const tenantParameters = ({
  Namespace,
  Partition,
}: Tenancy): { readonly ns?: string; readonly partition?: string } => ({
  ...(Namespace && { ns: Namespace }),
  ...(Partition && { partition: Partition }),
});

export const isDefault = (name: string | undefined): boolean => !name || name === 'default';

/** Returns `web`, `team/web` or `eu/team/web`, whichever is the shortest that names the tenant. */
export function tenantPath(name: string, { Namespace, Partition }: Tenancy): string {
  if (!isDefault(Partition)) return `${Partition}/${Namespace || 'default'}/${name}`;
  return isDefault(Namespace) ? name : `${Namespace}/${name}`;
}

/** In a list of all namespaces (`-namespace='*'`), the namespace stands before the name of each row. */
export const listedName = (asked: Tenancy, row: object, name: string): string =>
  asked.Namespace === '*' ? `${tenancyOf(row).Namespace ?? 'default'}/${name}` : name;
