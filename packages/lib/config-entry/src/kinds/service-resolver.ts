import {
  bool,
  duration,
  durationText,
  formatGoDuration,
  list,
  map,
  omitEmpty,
  optional,
  record,
  safeUint64,
  text,
  uint32,
  type ValueOf,
} from '@tribune/http-api';
import { partitionOfName } from '@tribune/model';
import { DEFAULT_NAME, NO_NAME, type StoredName } from '@tribune/tenancy';
import { firstProblem, head, listOf, meta, metaProblems, nameText, type FilterProblem, type Kind } from '../kind';
import { loadBalancerProblem } from './load-balancer';

const target = {
  Service: omitEmpty(nameText),
  ServiceSubset: omitEmpty(text),
  Namespace: omitEmpty(text),
};

export const failoverPolicy = record('ServiceResolverFailoverPolicy', {
  Mode: omitEmpty(text),
  Regions: omitEmpty(list(text)),
});
export type FailoverPolicy = ValueOf<typeof failoverPolicy>;
export const prioritizeByLocality = record('ServiceResolverPrioritizeByLocality', { Mode: omitEmpty(text) });
export type PrioritizeByLocality = ValueOf<typeof prioritizeByLocality>;

/** The mode of {@link prioritizeByLocality} in which callers use the instances near them first. */
const NEAREST_FIRST = 'failover';

export const isNearestFirst = (given: PrioritizeByLocality | null | undefined): boolean =>
  given?.Mode === NEAREST_FIRST;

const redirect = record('ServiceResolverRedirect', {
  ...target,
  Partition: omitEmpty(text),
  Datacenter: omitEmpty(text),
  Peer: omitEmpty(text),
  SamenessGroup: omitEmpty(text),
});

const failoverTarget = record('ServiceResolverFailoverTarget', {
  ...target,
  Partition: omitEmpty(text),
  Datacenter: omitEmpty(text),
  Peer: omitEmpty(text),
});

const failover = record('ServiceResolverFailover', {
  ...target,
  Datacenters: omitEmpty(list(text)),
  Targets: omitEmpty(list(failoverTarget)),
  Policy: optional(failoverPolicy),
  SamenessGroup: omitEmpty(text),
});

export const subset = record('ServiceResolverSubset', { Filter: omitEmpty(text), OnlyPassing: omitEmpty(bool) });

const cookie = record('CookieConfig', { Session: omitEmpty(bool), TTL: omitEmpty(duration), Path: omitEmpty(text) });

const hashPolicy = record('HashPolicy', {
  Field: omitEmpty(text),
  FieldValue: omitEmpty(text),
  CookieConfig: optional(cookie),
  SourceIP: omitEmpty(bool),
  Terminal: omitEmpty(bool),
});

export const loadBalancer = record('LoadBalancer', {
  Policy: omitEmpty(text),
  RingHashConfig: optional(
    record('RingHashConfig', { MinimumRingSize: omitEmpty(safeUint64), MaximumRingSize: omitEmpty(safeUint64) }),
  ),
  LeastRequestConfig: optional(record('LeastRequestConfig', { ChoiceCount: omitEmpty(uint32) })),
  HashPolicies: omitEmpty(list(hashPolicy)),
});
export type LoadBalancer = ValueOf<typeof loadBalancer>;

const type = record('ServiceResolverConfigEntry', {
  ...head,
  DefaultSubset: omitEmpty(text),
  Subsets: omitEmpty(map(subset)),
  Redirect: optional(redirect),
  Failover: omitEmpty(map(failover)),
  PrioritizeByLocality: optional(prioritizeByLocality),
  ConnectTimeout: durationText,
  RequestTimeout: durationText,
  LoadBalancer: optional(loadBalancer),
  ...meta,
});
export type ServiceResolver = ValueOf<typeof type>;
export type Redirect = ValueOf<typeof redirect>;
export type Failover = ValueOf<typeof failover>;

/** Which instances a service stands for: subsets, another service, and where to go when none is healthy. */
export const serviceResolver: Kind<ServiceResolver> = {
  kind: 'service-resolver',
  type,
  problemOf: (entry, filterProblem, hasTenants = false) =>
    firstProblem(
      () => (entry.Name === '' ? 'Name is required' : undefined),
      () => listOf(metaProblems(entry.Meta)),
      () => subsetsProblem(entry, filterProblem),
      () => prioritizeByLocalityProblem(entry.PrioritizeByLocality),
      () => entry.Redirect && redirectProblem(entry, entry.Redirect, hasTenants),
      () => failoversProblem(entry, hasTenants),
      () => timeoutProblem('ConnectTimeout', entry.ConnectTimeout),
      () => timeoutProblem('RequestTimeout', entry.RequestTimeout),
      () => entry.LoadBalancer && loadBalancerProblem(entry.LoadBalancer),
    ),
  relatedGroups: ({ Redirect, Failover }) =>
    [Redirect, ...Object.values(Failover ?? {})].map((one) => one?.SamenessGroup ?? ''),
  relatedServices: ({ Name, Redirect, Failover }) =>
    [Redirect?.Service ?? NO_NAME, ...Object.values(Failover ?? {}).flatMap(failoverServices)].filter(
      (service) => service !== '' && service !== Name,
    ),
};

/** Nothing is known of the services of a peer. */
const failoverServices = ({ Service, Targets }: Failover): readonly StoredName[] =>
  Targets?.length ? Targets.filter(({ Peer }) => Peer === '').map((one) => one.Service) : [Service];

export const hasSubset = ({ Subsets }: ServiceResolver, name: string): boolean => Subsets?.[name] !== undefined;

const SUBSET_NAME = /^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/;
const SUBSET_NAME_LENGTH_MAX = 63;

function subsetsProblem(entry: ServiceResolver, filterProblem: FilterProblem): string | undefined {
  for (const [name, { Filter }] of Object.entries(entry.Subsets ?? {})) {
    if (name === '') return 'Subset defined with empty name';
    const problem = subsetNameProblem(name);
    if (problem !== undefined) return `Subset ${JSON.stringify(name)} is invalid: ${problem}`;
    const filter = Filter === '' ? undefined : filterProblem(Filter);
    if (filter !== undefined) return `Filter for subset ${JSON.stringify(name)} is not a valid expression: ${filter}`;
  }
  if (entry.DefaultSubset === '' || hasSubset(entry, entry.DefaultSubset)) return undefined;
  return `DefaultSubset ${JSON.stringify(entry.DefaultSubset)} is not a valid subset`;
}

function subsetNameProblem(name: string): string | undefined {
  if (name.length > SUBSET_NAME_LENGTH_MAX) return 'must be non-empty and 63 characters or fewer';
  if (SUBSET_NAME.test(name)) return undefined;
  return "must be 63 characters or fewer, begin or end with lower case alphanumeric characters, and contain lower case alphanumeric characters or '-' in between";
}

/** Names the first of these members that is set, although the cluster has no tenants. */
function editionProblem(members: Readonly<Record<string, string>>, hasTenants: boolean): string | undefined {
  const field = hasTenants ? undefined : Object.keys(members).find((name) => members[name] !== '');
  return field && `Setting ${field} requires Consul Enterprise`;
}

/** Only the partition `default` takes part in federation. */
const federationProblem = (entry: ServiceResolver, service: StoredName, isElsewhere: boolean): string | undefined =>
  isElsewhere && [entry.Name, service].some((name) => partitionOfName(name) !== DEFAULT_NAME)
    ? 'other datacenters can be reached only from and in the default partition'
    : undefined;

/** A sameness group says itself where the instances are. */
function groupProblem(group: string, others: Readonly<Record<string, unknown>>): string | undefined {
  const field = group === '' ? undefined : Object.keys(others).find((name) => others[name]);
  return field && `SamenessGroup cannot be set with ${field}`;
}

function redirectProblem(entry: ServiceResolver, redirect: Redirect, hasTenants: boolean): string | undefined {
  const { Service, ServiceSubset, Partition, Namespace, SamenessGroup, Datacenter, Peer } = redirect;
  const problem =
    editionProblem({ Partition, Namespace, SamenessGroup }, hasTenants) ??
    groupProblem(SamenessGroup, { ServiceSubset, Partition, Datacenter, Peer }) ??
    federationProblem(entry, Service, Datacenter !== '');
  if (problem !== undefined) return `Redirect: ${problem}`;
  if (Object.keys(entry.Failover ?? {}).length > 0) return 'Redirect and Failover cannot both be set';
  if (Object.values(redirect).every((value) => value === '')) return 'Redirect is empty';
  if (Peer !== '' && ServiceSubset !== '') return 'Redirect.Peer cannot be set with Redirect.ServiceSubset';
  if (Peer !== '' && Datacenter !== '') return 'Redirect.Peer cannot be set with Redirect.Datacenter';
  if (Service === '' && ServiceSubset !== '') return 'Redirect.ServiceSubset defined without Redirect.Service';
  if (Service === '' && Peer !== '') return 'Redirect.Peer defined without Redirect.Service';
  if (ServiceSubset === '' || Service !== entry.Name || hasSubset(entry, ServiceSubset)) return undefined;
  return `Redirect.ServiceSubset ${JSON.stringify(ServiceSubset)} is not a valid subset of ${JSON.stringify(entry.Name)}`;
}

function failoversProblem(entry: ServiceResolver, hasTenants: boolean): string | undefined {
  for (const [name, one] of Object.entries(entry.Failover ?? {})) {
    const problem =
      placeProblem(entry, one, hasTenants) ??
      failoverProblem(entry, name, one) ??
      targetsProblem(entry, one, hasTenants);
    if (problem !== undefined) return `Bad Failover[${JSON.stringify(name)}]${problem}`;
  }
  return undefined;
}

function placeProblem(entry: ServiceResolver, one: Failover, hasTenants: boolean): string | undefined {
  const { Namespace, SamenessGroup, ServiceSubset, Datacenters, Targets } = one;
  const problem =
    editionProblem({ Namespace, SamenessGroup }, hasTenants) ??
    groupProblem(SamenessGroup, { ServiceSubset, Datacenters: Datacenters?.length, Targets: Targets?.length }) ??
    federationProblem(entry, NO_NAME, Boolean(Datacenters?.length));
  return problem && `: ${problem}`;
}

/** The text continues the name of the failover. */
function failoverProblem(entry: ServiceResolver, name: string, one: Failover): string | undefined {
  const datacenters = one.Datacenters ?? [];
  const targets = one.Targets ?? [];
  if (name !== '*' && !hasSubset(entry, name)) return ': not a valid subset subset';
  const named = one.Service + one.ServiceSubset + one.Namespace + one.SamenessGroup;
  if (named === '' && datacenters.length === 0 && targets.length === 0)
    return ': one of Service, ServiceSubset, Namespace, Targets, SamenessGroup, or Datacenters is required';
  const policyProblem = failoverPolicyProblem(one.Policy);
  if (policyProblem !== undefined) return `: ${policyProblem}`;
  const isOwn = one.Service === '' || one.Service === entry.Name;
  if (one.ServiceSubset !== '' && isOwn && !hasSubset(entry, one.ServiceSubset))
    return `: ServiceSubset ${JSON.stringify(one.ServiceSubset)} is not a valid subset of ${JSON.stringify(one.Service)}`;
  if (targets.length === 0) return datacenters.includes('') ? '.Datacenters: found empty datacenter' : undefined;
  if (datacenters.length > 0) return ': Targets cannot be set with Datacenters';
  if (one.ServiceSubset !== '') return ': Targets cannot be set with ServiceSubset';
  return one.Service === '' ? undefined : ': Targets cannot be set with Service';
}

function targetsProblem(entry: ServiceResolver, { Targets }: Failover, hasTenants: boolean): string | undefined {
  for (const [index, one] of (Targets ?? []).entries()) {
    const problem =
      editionProblem({ Partition: one.Partition, Namespace: one.Namespace }, hasTenants) ??
      federationProblem(entry, one.Service, one.Datacenter !== '') ??
      targetProblem(entry, one);
    if (problem !== undefined) return `.Targets[${index}]: ${problem}`;
  }
  return undefined;
}

function targetProblem(entry: ServiceResolver, one: ValueOf<typeof failoverTarget>): string | undefined {
  if (one.Peer !== '' && one.ServiceSubset !== '') return 'Peer cannot be set with ServiceSubset';
  if (one.Peer !== '' && one.Datacenter !== '') return 'Peer cannot be set with Datacenter';
  const isOwn = one.Service === '' || one.Service === entry.Name;
  if (one.ServiceSubset === '' || !isOwn || hasSubset(entry, one.ServiceSubset)) return undefined;
  return `ServiceSubset ${JSON.stringify(one.ServiceSubset)} is not a valid subset of ${JSON.stringify(entry.Name)}`;
}

const timeoutProblem = (name: string, value: number): string | undefined =>
  value < 0 ? `Bad ${name} '${formatGoDuration(value)}', must be >= 0` : undefined;

export const failoverPolicyProblem = (policy: FailoverPolicy | null): string | undefined =>
  policy === null || ['', 'sequential', 'order-by-locality'].includes(policy.Mode)
    ? undefined
    : "Failover-policy mode must be one of '', 'sequential', or 'order-by-locality'";

export const prioritizeByLocalityProblem = (given: PrioritizeByLocality | null): string | undefined =>
  given === null || ['', 'none', NEAREST_FIRST].includes(given.Mode)
    ? undefined
    : `Prioritize-by-locality mode must be one of '', 'none', or '${NEAREST_FIRST}'`;
