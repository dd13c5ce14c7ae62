import type { StoredName } from '@tribune/tenancy';
import type { Entries } from '../entries';
import { httpRoute, type HttpRoute } from '../kinds/http-route';
import { tcpRoute, type TcpRoute } from '../kinds/tcp-route';
import type { Reference } from '../settings/resource';

/** Leads from the listeners of API gateways to services. */
export type Route = HttpRoute | TcpRoute;

/** The routes that are bound to a listener. Those of different kinds can have the same name. */
export const boundRoutes = (references: readonly Reference[] | null | undefined, entries: Entries): readonly Route[] =>
  (references ?? []).flatMap(
    ({ Kind, Name }) => (Kind === httpRoute.kind ? entries.get(httpRoute, Name) : entries.get(tcpRoute, Name)) ?? [],
  );

export const servicesOfRoute = (route: Route): readonly StoredName[] =>
  ('Rules' in route ? (route.Rules ?? []).flatMap(({ Services }) => Services ?? []) : (route.Services ?? [])).map(
    ({ Name }) => Name,
  );
