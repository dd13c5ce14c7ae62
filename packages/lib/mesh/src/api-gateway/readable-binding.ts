import { servicesOfRoute, type BoundApiGateway, type BoundRoute } from '@tribune/config-entry';
import { DEFAULT_NAME, displayName, isSameTenant, tenantOf, type StoredName } from '@tribune/tenancy';
import type { Surroundings } from '../surroundings';
import { denialOf } from '../upstream/usable';

export type Binding = NonNullable<BoundApiGateway['Listeners']>[number];
type Reference = NonNullable<Binding['Routes']>[number];

/** Leaves out the routes and certificates that the gateway's token may not read, and adds the reasons to `problems`. */
export function readableBinding(
  gateway: StoredName,
  binding: Binding,
  { configuration, sources }: Surroundings,
  problems: string[],
): Binding {
  const own = tenantOf(gateway);
  // No token of a namespace can have mesh:read. What an operator has put there is for the gateways of that namespace.
  const isOwn = (name: StoredName): boolean => own.namespace !== DEFAULT_NAME && isSameTenant(tenantOf(name), own);
  const mayRead = ({ Kind, Name }: Reference): boolean =>
    sources.access?.readsEntry(Kind, Name) !== false || isOwn(Name);
  const denied = [...(binding.Routes ?? []), ...(binding.Certificates ?? [])].filter((one) => !mayRead(one));
  if (denied.length === 0) return binding;
  for (const { Kind, Name } of denied)
    problems.push(`the token lacks mesh:read, which the ${Kind} ${JSON.stringify(displayName(Name))} needs`);
  return configuration.once([binding, `without ${JSON.stringify(denied)}`], () => ({
    ...binding,
    Routes: binding.Routes?.filter(mayRead) ?? null,
    Certificates: binding.Certificates?.filter(mayRead) ?? null,
  }));
}

/** Leaves out the rules and the TCP routes that lead to a service which the gateway may not read, and says why. */
export function readableRoutes(
  routes: readonly BoundRoute[],
  { configuration }: Surroundings,
): { readonly routes: readonly BoundRoute[]; readonly denials: readonly string[] } {
  const denied = new Set(routes.flatMap(servicesOfRoute).filter((service) => !configuration.mayRead(service)));
  const isReadable = ({ Services }: { readonly Services: readonly { readonly Name: StoredName }[] | null }): boolean =>
    !Services?.some(({ Name }) => denied.has(Name));
  return {
    routes: routes.flatMap((route): readonly BoundRoute[] => {
      if ('Rules' in route) return [{ ...route, Rules: route.Rules?.filter(isReadable) ?? null }];
      return isReadable(route) ? [route] : [];
    }),
    denials: [...denied].map(denialOf),
  };
}
