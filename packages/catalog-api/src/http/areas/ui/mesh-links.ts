import {
  boundApiGateway,
  gatewayServices,
  ingressGateway,
  leadsTo,
  servicesLinkedTo,
  upstreamName,
} from '@tribune/config-entry';
import { StoredEntries } from '@tribune/config-entry/stored-entries';
import { partitionOfName, proxyDestination, type JsonObject, type ServiceInstance } from '@tribune/model';
import { inCatalogOrder, type ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { QueryRun } from '../../../core/queries/query-run';
import { hasWildcard } from '../config-entry/gateways';
import { meshServicesIn } from '../../../core/catalog/mesh-services';
import { isTransparent } from './service-summary';

/** Who connects to whom, as seen from one service. Names are in the order in which the catalog's instances mention them. */
export class MeshLinks {
  /** Services that its proxies name, or that are behind the gateway. */
  readonly upstreams = new Set<StoredName>();
  /** Services and gateways that name it. */
  readonly downstreams = new Set<StoredName>();
  /** Services that need not name their upstreams: they have a transparent proxy, or none. */
  readonly unbound = new Set<StoredName>();

  private constructor(
    private readonly service: StoredName,
    /** Services whose requests can reach it. */
    private readonly sources: ReadonlySet<string>,
    private readonly tables: ReadTables,
    private readonly entries: StoredEntries,
  ) {}

  static async of(service: StoredName, datacenter: string, tables: ReadTables, run: QueryRun): Promise<MeshLinks> {
    const entries = new StoredEntries(tables);
    const sources = new Set<string>();
    await run.each(servicesLinkedTo(service, entries), (name) => {
      if (leadsTo(name, service, datacenter, entries)) sources.add(name);
    });
    const links = new MeshLinks(service, sources, tables, entries);
    await links.addMesh(run);
    await links.addGateways(run);
    return links;
  }

  /** Returns all services of its partition that are neither proxies nor gateways. This reads the whole catalog. */
  services(): ReadonlySet<StoredName> {
    const names = new Set<StoredName>();
    for (const instance of this.tables.services.rows()) if (this.isService(instance)) names.add(instance.service);
    return names;
  }

  /** Returns the unbound services of its partition that may connect to it, and then such ingress gateways. */
  unboundCallers(mayConnect: (name: StoredName) => boolean): readonly StoredName[] {
    const services: ServiceInstance[] = [];
    const gateways: ServiceInstance[] = [];
    for (const name of [...this.unbound].filter(mayConnect)) {
      const instances = this.tables.services.named(name).filter(({ service }) => service === name);
      services.push(...instances.filter((instance) => this.isService(instance)).slice(0, 1));
      gateways.push(...instances.filter(({ kind }) => kind === 'ingress-gateway').slice(0, 1));
    }
    return [...inCatalogOrder(services), ...inCatalogOrder(gateways)].map(({ service }) => service);
  }

  private isService({ kind, service }: ServiceInstance): boolean {
    return kind === '' && partitionOfName(service) === partitionOfName(this.service);
  }

  private async addMesh(run: QueryRun): Promise<void> {
    const linked: ServiceInstance[] = [];
    await run.each(this.tables.services.inMesh(), (instance) => {
      if (instance.connectNative) this.unbound.add(instance.service);
      if (instance.kind !== 'connect-proxy') return;
      const downstream = proxyDestination(instance);
      if (isTransparent(instance.proxy)) this.unbound.add(downstream);
      if (downstream === this.service || this.upstreamsOf(instance).some((name) => this.sources.has(name)))
        linked.push(instance);
    });
    await run.each(inCatalogOrder(linked), (proxy) => {
      for (const upstream of this.upstreamsOf(proxy)) this.add(proxyDestination(proxy), upstream);
    });
  }

  private upstreamsOf({ service, proxy }: ServiceInstance): readonly StoredName[] {
    return ((proxy?.Upstreams ?? []) as readonly JsonObject[])
      .filter(({ DestinationType }) => DestinationType !== 'prepared_query')
      .map((upstream) => upstreamName(service, upstream, this.entries));
  }

  private async addGateways(run: QueryRun): Promise<void> {
    const { entries } = this;
    const gateways = entries.stored(ingressGateway);
    const services = gateways.some(({ entry }) => hasWildcard(entry)) ? await meshServicesIn(run, this.tables) : [];
    await run.each(gateways, (gateway) => {
      for (const { Gateway, Service } of gatewayServices(gateway, entries, services))
        this.add(Gateway.Name, Service.Name);
    });
    for (const gateway of entries.ofKind(boundApiGateway))
      for (const name of boundApiGateway.relatedServices!(gateway)) this.add(gateway.Name, name);
  }

  private add(downstream: StoredName, upstream: StoredName): void {
    if (downstream === this.service) this.upstreams.add(upstream);
    if (this.sources.has(upstream)) this.downstreams.add(downstream);
  }
}
