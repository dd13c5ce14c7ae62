import { quoteGo } from '@tribune/http-api';
import { inPartitionOf, isWildcard, partitionOfName } from '@tribune/model';
import { displayName, localName, type StoredName } from '@tribune/tenancy';
import { ChainError, type DiscoveryChain } from './chain/chain';
import { compileChain } from './chain/compile';
import { isHttpLike } from './settings/protocol';
import { ROUTING_KINDS, servicesLinkedTo } from './chain/sources';
import type { Entries } from './entries';
import { firstProblem, listOf, type Entry, type Kind } from './kind';
import { kindNamed } from './kinds';
import { exportedServices } from './kinds/exported-services';
import { isSameName, nameKey } from './name';
import { ingressGateway } from './kinds/ingress-gateway';
import { jwtProvider } from './kinds/jwt-provider';
import { meshOf } from './kinds/mesh';
import { proxyDefaults } from './kinds/proxy-defaults';
import { samenessGroup } from './kinds/sameness-group';
import { serviceDefaults } from './kinds/service-defaults';
import { serviceIntentions, type ServiceIntentions } from './kinds/service-intentions';
import { serviceResolver } from './kinds/service-resolver';
import { terminatingGateway } from './kinds/terminating-gateway';

/** An entry that is about to be written, or deleted: undefined. */
export interface Change {
  readonly kind: string;
  readonly name: StoredName;
  readonly entry: Entry | undefined;
}

/** Why a change does not fit the other entries, in Consul's words. `all` include the change. If others are made with it, `before` has none of them. */
export function inconsistency(
  change: Change,
  previous: Entry | undefined,
  all: Entries,
  before = withEntry(all, { ...change, entry: previous }),
): string | undefined {
  const partition = partitionOfName(change.name);
  // No entry of another partition can stand in the way of a change.
  const ownOf = (some: Entries): Entries => ({
    get: (kind, name) => some.get(kind, name),
    ofKind: (kind) => some.ofKind(kind).filter(({ Name }) => partitionOfName(Name) === partition),
  });
  const entries = ownOf(all);
  return referenceProblem(change, previous, entries) ?? chainProblem(change, ownOf(before), entries);
}

/** The part of {@link inconsistency} that needs no discovery chain. `entries` are those of the change's partition. */
export function referenceProblem(change: Change, previous: Entry | undefined, entries: Entries): string | undefined {
  return firstProblem(
    () => mutualTlsProblem(change, previous, entries),
    () => gatewayClash(change, entries),
    () => missingProvider(change, entries),
    () => usedProvider(change, entries),
    () => samenessProblem(change, entries),
  );
}

/** Something that does not fit a chain. Its subject is the same before and after a change, even if its text is not. */
type Problem = readonly [subject: string, text: string];

/** A deleted namespace leaves behind the references to its services. What is wrong with them is no fault of a later change. */
function chainProblem(change: Change, before: Entries, entries: Entries): string | undefined {
  let earlier: ReadonlyMap<string, string> | undefined;
  for (const [subject, text] of chainProblems(change, entries)) {
    earlier ??= new Map(chainProblems(change, before));
    if (!earlier.has(subject)) return text;
  }
  return undefined;
}

function* chainProblems(change: Change, entries: Entries): Generator<Problem> {
  const services = changedServices(change, entries);
  const partition = partitionOfName(change.name);
  const chains = new Chains(entries, partition, new Set(services.map(nameKey)), change.kind === proxyDefaults.kind);
  // The changed service is the first, because its problem is the one that the writer can solve.
  for (const service of services) yield* chains.problemsOf(service);
  yield* ingressProblems(change, entries, chains);
  yield* permissionsProblems(changedIntentions(change, services, entries), chains);
}

const withEntry = (entries: Entries, { kind: changed, name: changedName, entry }: Change): Entries => ({
  get: <E extends Entry>(kind: Kind<E>, name: StoredName) =>
    kind.kind === changed && isSameName(name, changedName) ? (entry as E | undefined) : entries.get(kind, name),
  ofKind<E extends Entry>(kind: Kind<E>) {
    if (kind.kind !== changed) return entries.ofKind(kind);
    const others = entries.ofKind(kind).filter(({ Name }) => !isSameName(Name, changedName));
    return entry ? [...others, entry as E] : others;
  },
});

/** The chains that some entries make, each compiled once. */
class Chains {
  private readonly compiled = new Map<string, DiscoveryChain | ChainError>();

  constructor(
    private readonly entries: Entries,
    private readonly partition: string,
    /** Their {@link nameKey}. */
    private readonly changed: ReadonlySet<string>,
    /** Defaults of all proxies change every service. */
    private readonly isForAll: boolean,
  ) {}

  /** Whether the change can alter the chain of a service. */
  isAffected(service: string): boolean {
    return this.isForAll || this.changed.has(nameKey(service));
  }

  /** Returns the chain as proxies get it. */
  of(service: StoredName): DiscoveryChain | ChainError {
    if (!this.compiled.has(service)) this.compiled.set(service, this.compile(service, false));
    return this.compiled.get(service)!;
  }

  /** A misfit with another namespace can hide a problem that breaks the chain, so both are reported. */
  *problemsOf(service: StoredName): Generator<Problem> {
    const checked = this.compile(service, true);
    if (!(checked instanceof ChainError)) return void this.compiled.set(service, checked);
    yield [`namespaces ${nameKey(service)}`, checked.message];
    const served = this.of(service);
    if (served instanceof ChainError) yield [`chain ${nameKey(service)}`, served.message];
  }

  private compile(service: StoredName, checksNamespaces: boolean): DiscoveryChain | ChainError {
    // Where the chain is used does not matter for what is checked here.
    const place = { partition: this.partition, datacenter: 'dc1', trustDomain: 'consul' };
    try {
      return compileChain({ ...place, service, checksNamespaces }, this.entries);
    } catch (error) {
      if (error instanceof ChainError) return error;
      throw error;
    }
  }
}

const PERMISSIVE = 'permissive';

/** An entry that was permissive before may stay so. */
function mutualTlsProblem(
  { kind, name, entry }: Change,
  previous: Entry | undefined,
  entries: Entries,
): string | undefined {
  if (kind !== proxyDefaults.kind && kind !== serviceDefaults.kind) return undefined;
  const modeOf = (one: Entry | undefined): unknown => (one as { MutualTLSMode?: string } | undefined)?.MutualTLSMode;
  if (modeOf(entry) !== PERMISSIVE || modeOf(previous) === PERMISSIVE) return undefined;
  if (meshOf(entries, partitionOfName(name))?.AllowEnablingPermissiveMutualTLS) return undefined;
  return 'cannot set MutualTLSMode=permissive because AllowEnablingPermissiveMutualTLS=false in the mesh config entry';
}

function gatewayClash({ kind, name, entry }: Change, entries: Entries): string | undefined {
  const other =
    kind === ingressGateway.kind ? terminatingGateway : kind === terminatingGateway.kind ? ingressGateway : undefined;
  if (!entry || !other || !entries.get(other as Kind, name)) return undefined;
  return `cannot create a ${quoteGo(kind)} config entry with name ${quoteGo(name)}, a ${quoteGo(other.kind)} config entry with that name already exists`;
}

function providersOf({ JWT, Sources }: ServiceIntentions): ReadonlySet<string> {
  const requirements = [
    JWT,
    ...(Sources ?? []).flatMap(({ Permissions }) => (Permissions ?? []).map((one) => one.JWT)),
  ];
  return new Set(requirements.flatMap((one) => one?.Providers ?? []).map(({ Name }) => Name));
}

function missingProvider({ kind, entry }: Change, entries: Entries): string | undefined {
  if (kind !== serviceIntentions.kind || !entry) return undefined;
  const missing = [...providersOf(entry as ServiceIntentions)].filter(
    (name) => !entries.get(jwtProvider, inPartitionOf(entry.Name, name)),
  );
  return listOf(missing.map((name) => `Referenced JWT Provider does not exist. Provider Name: ${name}`));
}

function usedProvider({ kind, name, entry }: Change, entries: Entries): string | undefined {
  if (kind !== jwtProvider.kind || entry) return undefined;
  const user = entries
    .ofKind(serviceIntentions)
    .find((one) => [...providersOf(one)].some((provider) => isSameName(inPartitionOf(one.Name, provider), name)));
  if (!user) return undefined;
  return `cannot delete jwt provider config entry referenced by an intention. Provider name: ${name}, intention name: ${user.Name}`;
}

/** Entries refer only to sameness groups that exist, and a partition has at most one default group. */
function samenessProblem({ kind, name, entry }: Change, entries: Entries): string | undefined {
  const groupsOf = (one: Entry): readonly StoredName[] =>
    (kindNamed(one.Kind)!.relatedGroups?.(one) ?? []).flatMap((group) => (group ? inPartitionOf(one.Name, group) : []));
  const missing = entry && groupsOf(entry).find((group) => !entries.get(samenessGroup, group));
  if (missing) return `sameness group ${quoteGo(localName(missing))} does not exist`;
  if (kind !== samenessGroup.kind) return undefined;
  if (entry) return defaultGroupsProblem(entries);
  const user = [serviceResolver, serviceIntentions, exportedServices]
    .flatMap((one: Kind) => entries.ofKind(one))
    .find((one) => groupsOf(one).some((group) => isSameName(group, name)));
  return (
    user &&
    `cannot delete a sameness group that the ${user.Kind} config entry ${quoteGo(displayName(user.Name))} refers to`
  );
}

const defaultGroupsProblem = (entries: Entries): string | undefined =>
  entries.ofKind(samenessGroup).filter(({ DefaultForFailover }) => DefaultForFailover).length > 1
    ? 'only one sameness group of a partition can have DefaultForFailover'
    : undefined;

/** Services whose chains the change can alter. */
function changedServices({ kind, name }: Change, entries: Entries): readonly StoredName[] {
  if (kind === proxyDefaults.kind) return ROUTING_KINDS.flatMap((one) => entries.ofKind(one)).map(({ Name }) => Name);
  const isOfService = kind === serviceDefaults.kind || ROUTING_KINDS.some((one) => one.kind === kind);
  return isOfService ? servicesLinkedTo(name, entries) : [];
}

function* ingressProblems({ kind, name }: Change, entries: Entries, chains: Chains): Generator<Problem> {
  for (const { Name: gateway, Listeners } of entries.ofKind(ingressGateway)) {
    const isChanged = kind === ingressGateway.kind && isSameName(name, gateway);
    for (const { Protocol, Services } of Listeners ?? [])
      for (const { Name } of Services ?? []) {
        if (isWildcard(Name) || !(isChanged || chains.isAffected(Name))) continue;
        const problem = listenerProblem(Protocol, Name, chains.of(Name));
        if (problem !== undefined) yield [`listener ${nameKey(gateway)} ${Protocol} ${nameKey(Name)}`, problem];
      }
  }
}

/** A TCP listener can lead to any service whose requests are not routed or split. */
function listenerProblem(listener: string, service: string, chain: DiscoveryChain | ChainError): string | undefined {
  if (chain instanceof ChainError) return chain.message;
  const { protocol, start } = chain;
  if (protocol === listener || (listener === 'tcp' && start.startsWith('resolver:'))) return undefined;
  return `service ${quoteGo(service)} has protocol ${quoteGo(protocol)}, which does not match defined listener protocol ${quoteGo(listener)}`;
}

/** Returns the intentions that the change is about, or whose destinations are among its changed services. */
function changedIntentions(
  { kind, name }: Change,
  services: readonly StoredName[],
  entries: Entries,
): readonly ServiceIntentions[] {
  if (kind === proxyDefaults.kind) return entries.ofKind(serviceIntentions);
  const destinations = kind === serviceIntentions.kind ? [name] : services;
  return destinations.flatMap((destination) => entries.get(serviceIntentions, destination) ?? []);
}

function* permissionsProblems(intentions: readonly ServiceIntentions[], chains: Chains): Generator<Problem> {
  for (const { Name, Sources } of intentions) {
    if (isWildcard(Name) || !Sources?.some(({ Permissions }) => Permissions?.length)) continue;
    const chain = chains.of(Name);
    const subject = `permissions ${nameKey(Name)}`;
    if (chain instanceof ChainError) yield [subject, chain.message];
    else if (!isHttpLike(chain.protocol))
      yield [
        subject,
        `service ${quoteGo(Name)} has protocol ${quoteGo(chain.protocol)}, which is incompatible with L7 intentions permissions`,
      ];
  }
}
