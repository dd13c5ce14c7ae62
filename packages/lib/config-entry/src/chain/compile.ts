import { MapReading } from '@tribune/http-api';
import { chainNodeName, movedTo, partitionOfName } from '@tribune/model';
import { isSameTenant, NO_NAME, tenantOf, type StoredName } from '@tribune/tenancy';
import { isHashBased } from '../kinds/load-balancer';
import { protocolOf } from '../gateway-services';
import { isHttpLike } from '../settings/protocol';
import { hasSubset, serviceResolver, type ServiceResolver } from '../kinds/service-resolver';
import { defaultsOf, resolverOf } from '../named-ports';
import { route as routeType, serviceRouter, type Route } from '../kinds/service-router';
import { serviceSplitter } from '../kinds/service-splitter';
import { ChainError, keyOf, type ChainNode, type DiscoveryChain, type ResolverNode, type SplitterNode } from './chain';
import type { Entries } from '../entries';
import { isUsableIn } from '../exports';
import { proxyDefaultsFor } from '../kinds/proxy-defaults';
import { isSameName } from '../name';
import type { GroupMember } from '../sameness';
import { customizationHash } from './customization-hash';
import { failoverOf, samenessOf, type Sameness } from './failover';
import { localityPriority } from './nearest-first';
import { flattenSplitters, reachableFrom, refuseCycles } from './graph';
import { createTarget, idOf, type Destination, type Target } from './target';

export interface ChainRequest {
  readonly service: StoredName;
  /** Where the chain will be used. */
  readonly datacenter: string;
  /** The partition of the callers. @default that of the service */
  readonly partition?: string | undefined;
  /** Callers from other clusters get only the instances of the service's own partition. */
  readonly ignoresGroups?: boolean | undefined;
  /**
   * Whether the services of other namespaces must have the chain's protocol and subsets. Only writes demand that, because a namespace
   * can be deleted with its entries at any time.
   */
  readonly checksNamespaces?: boolean | undefined;
  readonly trustDomain: string;
  /** Replace what the entries say. */
  readonly overrides?: ChainOverrides;
}

export interface ChainOverrides {
  /** With `tcp`, routers and splitters do not apply. */
  readonly protocol?: string;
  readonly connectTimeoutNs?: number;
  readonly meshGatewayMode?: string;
}

const CONNECT_TIMEOUT_NS = 5_000_000_000;
const NODES_MAX = 1_000;

/** Compiles the chain of a service. Throws a {@link ChainError} when the entries do not fit together. */
export const compileChain = (request: ChainRequest, entries: Entries): DiscoveryChain =>
  new Compilation(request, entries).run();

/** Router, then splitters, then resolvers: each service passes through the first of them that it has an entry for. */
class Compilation {
  private readonly nodes = new Map<string, ChainNode>();
  private readonly targets = new Map<string, Target>();
  /** Targets that nodes lead to. Others were redirected. */
  private readonly retained = new Set<string>();
  private readonly customized: ChainOverrides & Record<string, unknown> = {};
  private readonly ignoresRouting: boolean;
  private readonly entries: Entries;
  private protocol = '';
  private isRouted = false;

  constructor(
    private readonly request: ChainRequest,
    private readonly allEntries: Entries,
  ) {
    this.entries =
      allEntries.hasTenants === false
        ? allEntries
        : {
            get: (kind, name) => (kind.scope || !this.isHidden(name) ? allEntries.get(kind, name) : undefined),
            ofKind: (kind) => allEntries.ofKind(kind),
          };
    const protocol = request.overrides?.protocol ?? '';
    this.ignoresRouting = protocol !== '' && !isHttpLike(protocol);
  }

  run(): DiscoveryChain {
    const { service, datacenter } = this.request;
    const defaults = defaultsOf(this.entries, service);
    const start = this.startNode();
    refuseCycles(this.nodes, start);
    flattenSplitters(this.nodes);
    const nodes = reachableFrom(this.nodes, start);
    if (this.isRouted && !isHttpLike(this.protocol))
      throw new ChainError(
        `discovery chain ${JSON.stringify(service)} uses a protocol ${JSON.stringify(this.protocol)} that does not permit advanced routing or splitting behavior`,
      );
    return {
      service,
      datacenter,
      protocol: this.finalProtocol(),
      isDefault: this.isDefault(nodes.get(start)!),
      customizationHash: Object.keys(this.customized).length === 0 ? '' : customizationHash(this.customized),
      serviceMeta: defaults?.Meta ?? null,
      extensions: [
        ...(proxyDefaultsFor(this.entries, service)?.EnvoyExtensions ?? []),
        ...(defaults?.EnvoyExtensions ?? []),
      ],
      start,
      nodes,
      targets: new Map([...this.targets].filter(([id]) => this.retained.has(id))),
    };
  }

  /** The entries of a service in another partition count only if it is exported to the callers. */
  private isHidden(service: StoredName): boolean {
    return !isUsableIn(this.allEntries, service, this.request.partition ?? partitionOfName(this.request.service));
  }

  /** Another tenant writes the entries of such a service, and their absence must not break the chain. */
  private isOfOtherNamespace(service: StoredName): boolean {
    return !this.request.checksNamespaces && !isSameTenant(tenantOf(service), tenantOf(this.request.service));
  }

  private finalProtocol(): string {
    const given = this.request.overrides?.protocol ?? '';
    if (given === '' || given === this.protocol) return this.protocol;
    this.customize({ protocol: given });
    return given;
  }

  private customize(change: ChainOverrides): void {
    Object.assign(this.customized, change);
  }

  /** Only the service's own name: a redirect to another service without settings is no default. */
  private isDefault(start: ChainNode): boolean {
    return (
      start.type === 'resolver' &&
      start.isDefault &&
      start.failover.length === 0 &&
      this.targets.get(start.target)!.service === this.request.service
    );
  }

  private startNode(): string {
    const { service } = this.request;
    const router = this.entries.get(serviceRouter, service);
    if (router && this.ignoresRouting) this.customize({ protocol: this.request.overrides!.protocol });
    if (!router || this.ignoresRouting) return keyOf(this.next(service, ''));
    this.isRouted = true;
    this.checkProtocol(service);
    const routes = [...(router.Routes ?? []), routeToAll(service)].map((definition) => {
      const { Service, ServiceSubset } = definition.Destination ?? { Service: NO_NAME, ServiceSubset: '' };
      return { definition, next: keyOf(this.next(Service || service, ServiceSubset)) };
    });
    return this.record({ type: 'router', name: chainNodeName(service), routes });
  }

  private record(node: ChainNode): string {
    if (this.nodes.size >= NODES_MAX)
      throw new ChainError(`discovery chain ${JSON.stringify(this.request.service)} has more than ${NODES_MAX} nodes`);
    const key = keyOf(node);
    this.nodes.set(key, node);
    return key;
  }

  /** A subset is resolved at once; a whole service may be split first. */
  private next(service: StoredName, subset: string): ChainNode {
    return (subset === '' ? this.splitter(service) : undefined) ?? this.resolver(this.target({ service, subset }));
  }

  private splitter(service: StoredName): SplitterNode | undefined {
    const name = chainNodeName(service);
    const known = this.nodes.get(`splitter:${name}`);
    if (known) return known as SplitterNode;
    const entry = this.entries.get(serviceSplitter, service);
    if (entry && this.ignoresRouting) this.customize({ protocol: this.request.overrides!.protocol });
    if (!entry || this.ignoresRouting) return undefined;
    const node: SplitterNode = { type: 'splitter', name, splits: [], loadBalancer: null };
    // Known before its splits are: a circle then ends here, and is reported later.
    this.record(node);
    this.isRouted = true;
    node.splits = (entry.Splits ?? []).map((definition) => {
      const { Service, ServiceSubset, Weight } = definition;
      const isOwn = Service === '' || isSameName(Service, service);
      const next = isOwn
        ? this.resolver(this.target({ service, subset: ServiceSubset }))
        : this.next(Service, ServiceSubset);
      // A request is hashed once, so the first balancer that needs it counts for all splits.
      if (next.type === 'resolver' && next.loadBalancer && isHashBased(next.loadBalancer))
        node.loadBalancer ??= next.loadBalancer;
      return { definition, weight: Weight, next: keyOf(next) };
    });
    return node;
  }

  private target(given: Partial<Destination> & { readonly service: string }): Target {
    const peer = given.peer ?? '';
    const datacenter = peer === '' ? given.datacenter || this.request.datacenter : '';
    const destination = { service: given.service, subset: given.subset ?? '', datacenter, peer };
    const id = idOf(destination);
    let target = this.targets.get(id);
    if (!target) this.targets.set(id, (target = createTarget(destination, this.request.trustDomain)));
    return target;
  }

  private resolver(wanted: Target): ResolverNode {
    const { target, entry } = this.resolved(wanted);
    const known = this.nodes.get(`resolver:${target.id}`);
    if (known) return known as ResolverNode;
    const node = this.resolverNode(target, entry);
    this.record(node);
    const sameness = samenessOf(target, entry, this.request, this.entries);
    if (sameness) this.addMembers(node, target, sameness);
    else node.failover = this.failoverTargets(target, entry).map((other) => this.failoverTarget(other));
    node.failoverPolicy =
      failoverOf(target, entry)?.Policy ?? proxyDefaultsFor(this.entries, target.service)?.FailoverPolicy ?? null;
    return node;
  }

  private addMembers(node: ResolverNode, target: Target, { service, members, isRedirect }: Sameness): void {
    const ids = [...new Set(members.map((member) => this.memberTarget(target, service, member)))];
    node.skipsTarget = isRedirect && ids[0] !== target.id;
    node.failover = node.skipsTarget ? ids : ids.filter((id) => id !== target.id);
  }

  private memberTarget(own: Target, service: StoredName, { partition, peer }: GroupMember): string {
    if (peer !== undefined) return this.resolverNode(this.target({ service, peer }), serviceResolver.type.zero).target;
    return this.failoverTarget(this.rewritten(own, movedTo(partition, service), '', '', ''));
  }

  /** Redirects and failover of the other service apply, its own failover does not. */
  private failoverTarget(wanted: Target): string {
    const { target, entry } = this.resolved(wanted);
    return this.resolverNode(target, entry).target;
  }

  /** Follows redirects and default subsets. */
  private resolved(wanted: Target): { readonly target: Target; readonly entry: ServiceResolver } {
    const passed: string[] = [];
    for (let target = wanted; ;) {
      if (target.peer === '') this.checkProtocol(target.service);
      const entry = resolverOf(this.entries, target.service) ?? serviceResolver.type.zero;
      const isRepeated = passed.includes(target.id);
      passed.push(target.id);
      if (isRepeated) throw new ChainError(`detected circular resolver redirect: [${passed.join(' -> ')}]`);
      const next = this.redirected(target, entry);
      if (next.id === target.id) return { target, entry };
      target = next;
    }
  }

  private redirected(target: Target, { Redirect, DefaultSubset }: ServiceResolver): Target {
    if (Redirect?.SamenessGroup === '') {
      const { Service, ServiceSubset, Datacenter, Peer } = Redirect;
      const other = this.rewritten(target, Service, ServiceSubset, Datacenter, Peer);
      if (other.id !== target.id) return other;
    }
    return target.subset === '' && DefaultSubset !== ''
      ? this.rewritten(target, NO_NAME, DefaultSubset, '', '')
      : target;
  }

  /** The target with the parts that are given. A subset belongs to its service. */
  private rewritten(target: Target, service: StoredName, subset: string, datacenter: string, peer: string): Target {
    const isOther = service !== '' && service !== target.service;
    return this.target({
      service: service || target.service,
      subset: subset || (isOther ? '' : target.subset),
      datacenter: datacenter || target.datacenter,
      peer,
    });
  }

  private resolverNode(target: Target, entry: ServiceResolver): ResolverNode {
    const lacksSubset = target.subset !== '' && !hasSubset(entry, target.subset);
    if (lacksSubset && !this.isHidden(target.service) && !this.isOfOtherNamespace(target.service))
      throw new ChainError(
        `service ${JSON.stringify(target.service)} does not have a subset named ${JSON.stringify(target.subset)}`,
      );
    this.configure(target, entry);
    this.retained.add(target.id);
    return {
      type: 'resolver',
      name: target.id,
      target: target.id,
      isDefault: isDefaultResolver(entry),
      connectTimeoutNs: target.connectTimeoutNs,
      requestTimeoutNs: entry.RequestTimeout,
      loadBalancer: entry.LoadBalancer,
      failover: [],
    };
  }

  private configure(target: Target, entry: ServiceResolver): void {
    target.connectTimeoutNs = this.connectTimeout(entry);
    target.filter = entry.Subsets?.[target.subset] ?? target.filter;
    if (target.peer === '') target.prioritizeByLocality = localityPriority(target.service, entry, this.entries);
    const defaults = defaultsOf(this.entries, target.service);
    if (defaults && defaults.ExternalSNI !== '') {
      target.sni = defaults.ExternalSNI;
      target.isExternal = true;
      refuseForExternal(target.service, entry);
      return;
    }
    const proxies = proxyDefaultsFor(this.entries, target.service);
    target.meshGatewayMode = defaults?.MeshGateway.Mode || proxies?.MeshGateway.Mode || '';
    target.isDialedDirectly =
      (defaults?.TransparentProxy.DialedDirectly || proxies?.TransparentProxy.DialedDirectly) ?? false;
    const mode = this.request.overrides?.meshGatewayMode ?? '';
    if (mode === '' || mode === target.meshGatewayMode) return;
    target.meshGatewayMode = mode;
    this.customize({ meshGatewayMode: mode });
  }

  private connectTimeout({ ConnectTimeout }: ServiceResolver): number {
    const own = ConnectTimeout < 1 ? CONNECT_TIMEOUT_NS : ConnectTimeout;
    const given = this.request.overrides?.connectTimeoutNs ?? 0;
    if (given <= 0 || given === own) return own;
    this.customize({ connectTimeoutNs: given });
    return given;
  }

  private failoverTargets(target: Target, entry: ServiceResolver): readonly Target[] {
    const rule = failoverOf(target, entry);
    if (!rule) return [];
    const { Service, ServiceSubset, Datacenters, Targets } = rule;
    const others = Datacenters?.length
      ? Datacenters.map((datacenter) => this.rewritten(target, Service, ServiceSubset, datacenter, ''))
      : Targets?.length
        ? Targets.map((one) => this.rewritten(target, one.Service, one.ServiceSubset, one.Datacenter, one.Peer))
        : [this.rewritten(target, Service, ServiceSubset, '', '')];
    return others.filter(({ id }) => id !== target.id);
  }

  /** All services of a chain speak the same protocol. Other partitions write their own entries, which must not break it. */
  private checkProtocol(service: StoredName): void {
    const { service: start } = this.request;
    const isForeign =
      partitionOfName(service) !== partitionOfName(start) || this.isHidden(service) || this.isOfOtherNamespace(service);
    const protocol = protocolOf(this.entries, isForeign ? start : service);
    if (this.protocol === '') this.protocol = protocol;
    if (this.protocol === protocol) return;
    throw new ChainError(
      `discovery chain ${JSON.stringify(this.request.service)} uses inconsistent protocols; service ${JSON.stringify(service)} has ${JSON.stringify(protocol)} which is not ${JSON.stringify(this.protocol)}`,
    );
  }
}

function isDefaultResolver(entry: ServiceResolver): boolean {
  const {
    Kind: _kind,
    Name: _name,
    Meta: _meta,
    ...settings
  } = serviceResolver.type.print(entry, false) as Record<string, unknown>;
  return Object.keys(settings).length === 0;
}

function refuseForExternal(service: string, { Redirect, Subsets, Failover }: ServiceResolver): void {
  const hasAny = (map: object | null): boolean => Object.keys(map ?? {}).length > 0;
  const what = Redirect ? 'redirects' : hasAny(Subsets) ? 'subsets' : hasAny(Failover) ? 'failover' : undefined;
  if (what !== undefined)
    throw new ChainError(
      `service ${JSON.stringify(service)} has an external SNI set; cannot define ${what} for external services`,
    );
}

/** Requests that no route matches go on to the service itself. */
const routeToAll = (service: StoredName): Route =>
  routeType.read(
    {
      Match: { HTTP: { PathPrefix: '/' } },
      Destination: { Service: service, Namespace: tenantOf(service).namespace, Partition: partitionOfName(service) },
    },
    new MapReading(),
  );
