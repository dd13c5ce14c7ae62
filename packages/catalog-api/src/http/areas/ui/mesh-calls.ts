import { canReadEntry, may, toRead, type Authorizer } from '@tribune/acl';
import {
  boundApiGateway,
  compileChain,
  Decisions,
  listIntentions,
  matchIntentions,
  ROUTING_KINDS,
  serviceIntentions,
  upstreamName,
} from '@tribune/config-entry';
import { externalIn, StoredEntries } from '@tribune/config-entry/stored-entries';
import { isWildcard, proxyDestination, type JsonObject, type ServiceInstance } from '@tribune/model';
import { isInTenant, localName, tenantOf, type StoredName, type Tenancy, type Tenant } from '@tribune/tenancy';
import { gatewayLinks } from '../config-entry/gateways';
import type { CatalogQuery } from './whole-catalog';
import { tenantJson } from '../../tenant-json';

export interface MeshCallsRequest extends Tenancy {
  readonly datacenter: string;
  /** This decides about a call that no intention matches. */
  readonly isAllowedByDefault: boolean;
  readonly authorizer: Authorizer;
  /** A call is listed if one of its ends is in this tenant. */
  readonly tenant: Tenant;
}

const CALLS_MAX = 20_000;

/** All calls between services of this datacenter that proxies, gateways or intentions name, each with its verdict. */
export const meshCallsQuery =
  (request: MeshCallsRequest): CatalogQuery =>
  async (tables, run) => {
    const entries = new StoredEntries(tables);
    const calls = new MeshCalls(request, entries);
    await run.each([...tables.services.rows()], (instance) => calls.addProxy(instance));
    await run.each(await gatewayLinks(tables, run), ({ GatewayKind, Gateway, Service }) => {
      if (GatewayKind === 'ingress-gateway') calls.addUpstream(Gateway.Name, Service.Name);
    });
    for (const gateway of entries.ofKind(boundApiGateway))
      for (const name of boundApiGateway.relatedServices!(gateway)) calls.addUpstream(gateway.Name, name);
    const intentions = entries.stored(serviceIntentions);
    await run.each(intentions, (entry) => {
      for (const { SourceName, SourcePeer, DestinationName } of listIntentions([entry]))
        if (SourcePeer === '' && seesIntentions(request.authorizer, DestinationName))
          calls.add(SourceName, DestinationName, false);
    });
    const Calls: object[] = [];
    await run.each([...calls.callers], ([Destination, sources]) => {
      const matching = matchIntentions(intentions, 'destination', Destination, externalIn(entries));
      const decisions = new Decisions(matching, 'source', request.isAllowedByDefault);
      const isKnown = seesIntentions(request.authorizer, Destination);
      for (const [Source, IsRegistered] of sources)
        Calls.push({
          ...endsJson(Source, Destination, request.hasTenants),
          Access: isKnown ? accessOf(decisions, Source) : 'unknown',
          IsRegistered,
        });
    });
    return { kind: 'members', members: { Calls, IsCut: calls.isCut } };
  };

function endsJson(source: StoredName, destination: StoredName, hasTenants: boolean): object {
  const [from, to] = [tenantJson(tenantOf(source), hasTenants), tenantJson(tenantOf(destination), hasTenants)];
  return {
    Source: localName(source),
    SourcePartition: from.Partition,
    SourceNamespace: from.Namespace,
    Destination: localName(destination),
    DestinationPartition: to.Partition,
    DestinationNamespace: to.Namespace,
  };
}

const seesIntentions = (authorizer: Authorizer, name: StoredName): boolean =>
  canReadEntry(authorizer, { kind: serviceIntentions.kind, name });

function accessOf(decisions: Decisions, source: StoredName): 'allow' | 'some' | 'deny' {
  const { Allowed, HasPermissions } = decisions.with(source);
  return HasPermissions ? 'some' : Allowed ? 'allow' : 'deny';
}

export class MeshCalls {
  /** For each destination, its sources and whether a registration names the call. */
  readonly callers = new Map<StoredName, Map<StoredName, boolean>>();
  isCut = false;
  private count = 0;
  private readonly targets = new Map<string, readonly StoredName[]>();

  constructor(
    private readonly request: Pick<MeshCallsRequest, 'datacenter' | 'authorizer' | 'tenant'>,
    private readonly entries: StoredEntries,
  ) {}

  addProxy({ kind, service, proxy }: ServiceInstance): void {
    if (kind !== 'connect-proxy') return;
    for (const upstream of (proxy?.Upstreams ?? []) as readonly JsonObject[]) {
      const { DestinationType, DestinationPeer, Datacenter } = upstream;
      const isLocal = !DestinationPeer && (!Datacenter || Datacenter === this.request.datacenter);
      if (isLocal && DestinationType !== 'prepared_query')
        this.addUpstream(proxyDestination({ service, proxy }), upstreamName(service, upstream, this.entries));
    }
  }

  addUpstream(source: StoredName, upstream: StoredName): void {
    if (!this.targets.has(upstream)) this.targets.set(upstream, this.targetsOf(upstream));
    for (const target of this.targets.get(upstream)!) this.add(source, target, true);
  }

  add(source: StoredName, destination: StoredName, isRegistered: boolean): void {
    if (source === destination || this.callers.get(destination)?.has(source)) return;
    const isShown = (name: StoredName): boolean =>
      !isWildcard(name) && may(this.request.authorizer, toRead.service(name));
    if (![source, destination].some((name) => isInTenant(this.request.tenant, name))) return;
    if (!isShown(source) || !isShown(destination)) return;
    this.isCut ||= this.count === CALLS_MAX;
    if (this.isCut) return;
    this.count++;
    this.callers.set(
      destination,
      (this.callers.get(destination) ?? new Map<StoredName, boolean>()).set(source, isRegistered),
    );
  }

  /** Intentions apply to the services to which routers, splitters and resolvers send the requests. */
  private targetsOf(service: StoredName): readonly StoredName[] {
    const { entries } = this;
    if (ROUTING_KINDS.every((kind) => entries.get(kind, service) === undefined)) return [service];
    const { datacenter } = this.request;
    const targets = [...compileChain({ service, datacenter, trustDomain: 'consul' }, entries).targets.values()];
    return targets.filter((one) => one.peer === '' && one.datacenter === datacenter).map((one) => one.service);
  }
}
