import { entryOf, httpRoute, serviceIntentions, type HttpRoute, type ServiceIntentions } from '@tribune/config-entry';
import type { ReadTables } from '@tribune/state-store';

type Permission = NonNullable<NonNullable<ServiceIntentions['Sources']>[number]['Permissions']>[number];

const intentionsWith = ({ entries }: ReadTables, holds: (permission: Permission) => boolean): readonly string[] =>
  entries
    .ofKind(serviceIntentions.kind)
    .filter((row) => (entryOf(row) as ServiceIntentions).Sources?.some(({ Permissions }) => Permissions?.some(holds)))
    .map(({ name }) => name);

const namesPath = ({ HTTP }: Permission): boolean =>
  Boolean(HTTP && (HTTP.PathExact || HTTP.PathRegex || HTTP.PathPrefix.length > 1));

const routesByPath = ({ Rules }: HttpRoute): boolean =>
  (Rules ?? []).some(({ Matches }) => Matches?.some(({ Path }) => Path.Match !== 'prefix' || Path.Value !== '/'));

/** Returns the services and routes whose proxies merge and decode the slashes of a path. */
export const guardedPaths = (tables: ReadTables): readonly string[] => [
  ...intentionsWith(tables, namesPath),
  ...tables.entries
    .ofKind(httpRoute.kind)
    .filter((row) => routesByPath(entryOf(row) as HttpRoute))
    .map(({ name }) => name),
];

/** Returns the services with an intention that denies all values of a header but some. */
export const invertedDenials = (tables: ReadTables): readonly string[] =>
  intentionsWith(
    tables,
    ({ Action, HTTP }) => Action === 'deny' && (HTTP?.Header ?? []).some(({ Invert, Present }) => Invert && !Present),
  );
