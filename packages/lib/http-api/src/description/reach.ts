import type { Method, Operation, Reach } from './operation';

/** Who answers, with all defaults. */
export interface KnownReach extends Required<
  Omit<Reach, 'atAgent' | 'shared' | 'sharedPast' | 'limitedAs' | 'standsFor'>
> {
  readonly atAgent: Reach['atAgent'];
  readonly shared: Reach['shared'];
  readonly sharedPast: Reach['sharedPast'];
  readonly limitedAs: Reach['limitedAs'];
  readonly parameters: readonly string[];
  readonly standsFor?: Reach['standsFor'];
  /** Parameters that only servers can answer. */
  readonly askedOfServers: readonly string[];
}

export function reachOf(method: Method, operation: Operation): KnownReach {
  const { answeredBy = 'datacenter', query = [] } = operation;
  return {
    answeredBy,
    atAgent: operation.atAgent,
    namesEdition: operation.namesEdition ?? false,
    dc: operation.dc ?? answeredBy !== 'agent',
    shared: operation.shared,
    sharedPast: operation.sharedPast,
    limitedAs: operation.limitedAs,
    standsFor: operation.standsFor,
    tenancy: operation.tenancy ?? 'namespace',
    needsTenants: operation.needsTenants ?? false,
    hasAnyNamespace: operation.hasAnyNamespace ?? false,
    hasPeers: operation.hasPeers ?? false,
    acceptsDefaultTenant: operation.acceptsDefaultTenant ?? false,
    hasSamenessGroups: operation.hasSamenessGroups ?? false,
    hasAddresses: operation.hasAddresses ?? false,
    isDiscovery: operation.isDiscovery ?? false,
    hasWatchers: operation.hasWatchers ?? false,
    refusesWithoutIndex: operation.refusesWithoutIndex ?? false,
    isRenewal: operation.isRenewal ?? false,
    mustBeAwaited: operation.mustBeAwaited ?? false,
    isProbe: operation.isProbe ?? false,
    hasHistory: operation.hasHistory ?? method !== 'GET',
    parameters: query.map((one) => (typeof one === 'string' ? one : one.name)),
    askedOfServers: query.flatMap((one) => (typeof one !== 'string' && one.askedOfServers ? [one.name] : [])),
  };
}

/**
 * The pattern under which a server finds an operation, as in Go: the path up to its first part in braces. One that ends in `/` includes all
 * paths below it.
 */
export const patternOf = (path: string): string => path.replace(/\{.*$/, '');

/** The parameters of a request. */
export interface GivenParameters {
  readonly size: number;
  has(name: string): boolean;
  /** '' when it is absent. */
  get(name: string): string;
}

/** Whether the request is for services of a peered cluster. */
export const asksForPeer = ({ hasPeers }: KnownReach, query: GivenParameters): boolean =>
  hasPeers && query.size > 0 && query.get('peer') !== '';
