import { NO_NAME } from '@tribune/tenancy';
import type { Entries } from '../entries';
import { serviceRouter, type Route, type ServiceRouter } from '../kinds/service-router';

/** Above it, the router of a service does not apply: each of its routes is one more for every rule that leads to the service. */
const ROUTES_MAX = 256;

type Match = NonNullable<NonNullable<Route['Match']>['HTTP']>;
type Destination = NonNullable<Route['Destination']>;
type Headers = Destination['RequestHeaders'];

/**
 * The routes of an API gateway, as the routers of their services change them: a request that both let through goes where the service's
 * own router sends it.
 */
export const throughOwnRouters = (router: ServiceRouter, entries: Entries): ServiceRouter => ({
  ...router,
  Routes: (router.Routes ?? []).flatMap((route) => throughRouter(route, entries)),
});

function throughRouter(route: Route, entries: Entries): readonly Route[] {
  const own = entries.get(serviceRouter, route.Destination?.Service ?? NO_NAME)?.Routes ?? [];
  if (own.length === 0 || own.length > ROUTES_MAX) return [route];
  const both = own.flatMap(({ Match, Destination }) => {
    const http = matchOfBoth(route.Match?.HTTP ?? null, Match?.HTTP ?? null);
    return http === undefined
      ? []
      : [{ ...route, Match: { HTTP: http }, Destination: merged(route.Destination!, Destination) }];
  });
  // What the router does not match goes to the service itself.
  return [...both, route];
}

/** What both match; undefined if that is nothing. */
function matchOfBoth(outer: Match | null, own: Match | null): Match | null | undefined {
  if (!outer || !own) return outer ?? own;
  const path = pathOfBoth(outer, own);
  const Methods = common(outer.Methods, own.Methods);
  if (!path || Methods?.length === 0) return undefined;
  return {
    ...path,
    Header: [...(path.Header ?? []), ...(outer.Header ?? []), ...(own.Header ?? [])],
    QueryParam: [...(outer.QueryParam ?? []), ...(own.QueryParam ?? [])],
    Methods,
  };
}

/** Null stands for all. */
function common(one: Match['Methods'], other: Match['Methods']): Match['Methods'] {
  if (!one?.length || !other?.length) return one?.length ? one : other?.length ? other : null;
  return one.filter((method) => other.includes(method));
}

interface Path extends Pick<Match, 'PathExact' | 'PathPrefix' | 'PathRegex' | 'CaseInsensitive'> {
  /** What else the path must fulfil. */
  readonly Header?: Match['Header'];
}

const pathOf = ({ PathExact, PathPrefix, PathRegex, CaseInsensitive }: Path): Path => ({
  ...{ PathExact, PathPrefix, PathRegex, CaseInsensitive },
});
const isAny = ({ PathExact, PathPrefix, PathRegex }: Path): boolean =>
  PathExact === '' && PathRegex === '' && (PathPrefix === '' || PathPrefix === '/');

/** A pattern can only be combined with itself. */
function pathOfBoth(outer: Match, own: Match): Path | undefined {
  if (isAny(own)) return pathOf(outer);
  if (isAny(outer)) return pathOf(own);
  if (outer.PathRegex !== '' || own.PathRegex !== '')
    return outer.PathRegex === own.PathRegex ? pathOf(outer) : undefined;
  return pathWithin(outer, own) ?? pathWithin(own, outer);
}

/** The path of `one` if it is the same as that of `other`, or more exact. */
function pathWithin(one: Path, other: Path): Path | undefined {
  const fold = (text: string): string => (one.CaseInsensitive || other.CaseInsensitive ? text.toLowerCase() : text);
  const isWithin =
    other.PathExact === ''
      ? fold(one.PathExact || one.PathPrefix).startsWith(fold(other.PathPrefix))
      : fold(one.PathExact) === fold(other.PathExact);
  if (!isWithin) return undefined;
  // Where only `one` ignores letter case, the path must still begin as `other` says.
  return one.CaseInsensitive && !other.CaseInsensitive
    ? { ...pathOf(one), Header: [{ ...PATH, Prefix: other.PathExact || other.PathPrefix }] }
    : pathOf(one);
}

/** Envoy treats the path as a header, too. */
const PATH = { Name: ':path', Present: false, Exact: '', Suffix: '', Regex: '', Invert: false };

/** The service's router says where requests go, and the gateway's route how, where it says something. */
function merged(outer: Destination, own: Destination | null): Destination {
  if (!own) return outer;
  return {
    ...own,
    Service: own.Service || outer.Service,
    PrefixRewrite: outer.PrefixRewrite || own.PrefixRewrite,
    RequestTimeout: outer.RequestTimeout || own.RequestTimeout,
    IdleTimeout: outer.IdleTimeout || own.IdleTimeout,
    NumRetries: outer.NumRetries || own.NumRetries,
    RetryOnConnectFailure: outer.RetryOnConnectFailure || own.RetryOnConnectFailure,
    RetryOn: outer.RetryOn?.length ? outer.RetryOn : own.RetryOn,
    RetryOnStatusCodes: outer.RetryOnStatusCodes?.length ? outer.RetryOnStatusCodes : own.RetryOnStatusCodes,
    RequestHeaders: headersOfBoth(own.RequestHeaders, outer.RequestHeaders),
    ResponseHeaders: headersOfBoth(own.ResponseHeaders, outer.ResponseHeaders),
  };
}

const headersOfBoth = (first: Headers, last: Headers): Headers =>
  first && last
    ? {
        Add: { ...first.Add, ...last.Add },
        Set: { ...first.Set, ...last.Set },
        Remove: [...(first.Remove ?? []), ...(last.Remove ?? [])],
      }
    : (first ?? last);
