import { boundApiGateway, leadsTo, servicesLinkedTo, upstreamName } from '@tribune/config-entry';
import { StoredEntries } from '@tribune/config-entry/stored-entries';
import { partitionOfName, proxyDestination, type JsonObject, type ServiceInstance } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { QueryRun } from '../../http/queries/query-run';
import { gatewayLinks } from '../config-entry/gateways';
import { isTransparent } from './service-summary';

/** Who connects to whom, as seen from one service. */
export class MeshLinks {
  /** Services that its proxies name, or that are behind the gateway. */
  readonly upstreams = new Set<StoredName>();
  /** Services and gateways that name it. */
  readonly downstreams = new Set<StoredName>();
  /** All services of its partition that are neither proxies nor gateways. */
  readonly services = new Set<StoredName>();
  readonly ingressGateways = new Set<StoredName>();
  /** Services that need not name their upstreams: they have a transparent proxy, or none. */
  readonly unbound = new Set<string>();

  private constructor(
    private readonly service: StoredName,
    /** Services whose requests can reach it. */
    private readonly sources: ReadonlySet<string>,
  ) {}

  static async of(service: StoredName, datacenter: string, tables: ReadTables, run: QueryRun): Promise<MeshLinks> {
    const entries = new StoredEntries(tables);
    const sources = new Set<string>();
    await run.each(servicesLinkedTo(service, entries), (name) => {
      if (leadsTo(name, service, datacenter, entries)) sources.add(name);
    });
    const links = new MeshLinks(service, sources);
    await run.each([...tables.services.rows()], (instance) => links.addInstance(instance, entries));
    await run.each(await gatewayLinks(tables, run), ({ GatewayKind, Gateway, Service }) => {
      if (GatewayKind === 'ingress-gateway') links.add(Gateway.Name, Service.Name);
    });
    for (const gateway of entries.ofKind(boundApiGateway))
      for (const name of boundApiGateway.relatedServices!(gateway)) links.add(gateway.Name, name);
    return links;
  }

  private addInstance({ kind, service, proxy, connectNative }: ServiceInstance, entries: StoredEntries): void {
    if (kind === '' && partitionOfName(service) === partitionOfName(this.service)) this.services.add(service);
    if (kind === 'ingress-gateway') this.ingressGateways.add(service);
    if (connectNative) this.unbound.add(service);
    if (kind !== 'connect-proxy') return;
    const downstream = proxyDestination({ service, proxy });
    if (isTransparent(proxy)) this.unbound.add(downstream);
    for (const upstream of (proxy?.Upstreams ?? []) as readonly JsonObject[])
      if (upstream.DestinationType !== 'prepared_query') this.add(downstream, upstreamName(service, upstream, entries));
  }

  private add(downstream: StoredName, upstream: StoredName): void {
    if (downstream === this.service) this.upstreams.add(upstream);
    if (this.sources.has(upstream)) this.downstreams.add(downstream);
  }
}
