import { quoteGo } from '@tribune/http-api';
import { inPartitionOf, isWildcard, partitionOfName } from '@tribune/model';
import { displayName, localName } from '@tribune/tenancy';
import { ChainError, type DiscoveryChain } from './chain/chain';
import { compileChain } from './chain/compile';
import { isHttpLike } from './settings/protocol';
import { ROUTING_KINDS, servicesLinkedTo } from './chain/sources';
import type { Entries } from './entries';
import { firstProblem, listOf, type Entry, type Kind } from './kind';
import { kindNamed } from './kinds';
import { exportedServices } from './kinds/exported-services';
import { isSameName, nameKey } from './name';
import { ingressGateway, type IngressGateway } from './kinds/ingress-gateway';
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
  readonly name: string;
  readonly entry: Entry | undefined;
}

/** Why a change does not fit the other entries, in Consul's words. `entries` include the change. */
export function inconsistency(change: Change, previous: Entry | undefined, all: Entries): string | undefined {
  const partition = partitionOfName(change.name);
  // No entry of another partition can stand in the way of a change.
  const entries: Entries = {
    get: (kind, name) => all.get(kind, name),
    ofKind: (kind) => all.ofKind(kind).filter(({ Name }) => partitionOfName(Name) === partition),
  };
  const services = changedServices(change, entries);
  const chains = new Chains(entries, partition, new Set(services.map(nameKey)), change.kind === proxyDefaults.kind);
  return firstProblem(
    () => mutualTlsProblem(change, previous, entries),
    () => gatewayClash(change, entries),
    () => missingProvider(change, entries),
    () => usedProvider(change, entries),
    () => samenessProblem(change, entries),
    () => chainsProblem(services, chains),
    () => ingressProblem(change, entries, chains),
    () => permissionsProblem(change, entries, chains),
  );
}

/** The chains after the change, each compiled once. */
class Chains {
  private readonly compiled = new Map<string, DiscoveryChain>();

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

  of(service: string): DiscoveryChain {
    let chain = this.compiled.get(service);
    // Where the chain is used does not matter for what is checked here.
    if (!chain)
      chain = compileChain(
        { service, partition: this.partition, datacenter: 'dc1', trustDomain: 'consul' },
        this.entries,
      );
    this.compiled.set(service, chain);
    return chain;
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
  const groupsOf = (one: Entry): readonly string[] =>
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

/** The changed service first: its problem is the one that the writer can solve. */
function chainsProblem(services: readonly string[], chains: Chains): string | undefined {
  for (const service of services) {
    try {
      chains.of(service);
    } catch (error) {
      if (error instanceof ChainError) return error.message;
      throw error;
    }
  }
  return undefined;
}

/** Services whose chains the change can alter. */
function changedServices({ kind, name }: Change, entries: Entries): readonly string[] {
  if (kind === proxyDefaults.kind) return ROUTING_KINDS.flatMap((one) => entries.ofKind(one)).map(({ Name }) => Name);
  const isOfService = kind === serviceDefaults.kind || ROUTING_KINDS.some((one) => one.kind === kind);
  return isOfService ? servicesLinkedTo(name, entries) : [];
}

function ingressProblem({ kind, name }: Change, entries: Entries, chains: Chains): string | undefined {
  for (const { Name, Listeners } of entries.ofKind(ingressGateway))
    for (const listener of Listeners ?? []) {
      const isChanged = kind === ingressGateway.kind && isSameName(name, Name);
      const problem = listenerProblem(listener, chains, isChanged);
      if (problem !== undefined) return problem;
    }
  return undefined;
}

type Listener = NonNullable<IngressGateway['Listeners']>[number];

/** A TCP listener can lead to any service whose requests are not routed or split. */
function listenerProblem({ Protocol, Services }: Listener, chains: Chains, isChanged: boolean): string | undefined {
  for (const { Name } of Services ?? []) {
    if (isWildcard(Name) || !(isChanged || chains.isAffected(Name))) continue;
    const { protocol, start } = chains.of(Name);
    if (protocol === Protocol || (Protocol === 'tcp' && start.startsWith('resolver:'))) continue;
    return `service ${quoteGo(Name)} has protocol ${quoteGo(protocol)}, which does not match defined listener protocol ${quoteGo(Protocol)}`;
  }
  return undefined;
}

function permissionsProblem({ kind, name }: Change, entries: Entries, chains: Chains): string | undefined {
  for (const { Name, Sources } of entries.ofKind(serviceIntentions)) {
    const isChanged = kind === serviceIntentions.kind && isSameName(name, Name);
    if (isWildcard(Name) || !(isChanged || chains.isAffected(Name))) continue;
    if (!Sources?.some(({ Permissions }) => Permissions?.length)) continue;
    const { protocol } = chains.of(Name);
    if (!isHttpLike(protocol))
      return `service ${quoteGo(Name)} has protocol ${quoteGo(protocol)}, which is incompatible with L7 intentions permissions`;
  }
  return undefined;
}
