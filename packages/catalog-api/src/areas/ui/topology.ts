import {
  apiGateway,
  Decisions,
  ingressGateway,
  isHttpLike,
  matchIntentions,
  protocolOf,
  ROUTING_KINDS,
  serviceIntentions,
} from '@tribune/config-entry';
import { externalIn, StoredEntries } from '@tribune/config-entry/stored-entries';
import type { ReadTables } from '@tribune/state-store';
import { partitionOfName } from '@tribune/model';
import type { StoredName, Tenancy } from '@tribune/tenancy';
import { MeshLinks } from './mesh-links';
import { neighboursJson, type Side } from './neighbours';
import { isTransparent } from './service-summary';
import type { CatalogQuery } from './whole-catalog';

export interface TopologyRequest extends Tenancy {
  readonly service: StoredName;
  readonly kind: string;
  readonly datacenter: string;
  /** This decides about a call that no intention matches. */
  readonly isAllowedByDefault: boolean;
}

/** The services that a service connects to, and those that connect to it. */
export const topologyQuery =
  (request: TopologyRequest): CatalogQuery =>
  async (tables, run) => {
    const { service, kind, datacenter } = request;
    const entries = new StoredEntries(tables);
    const links = await MeshLinks.of(service, datacenter, tables, run);
    const members = {
      Protocol: protocolFor(request, entries),
      TransparentProxy: kind === '' && isFullyTransparent(tables, service),
      Upstreams: await neighboursJson(upstreamsOf(request, links, entries), tables, run, request.hasTenants),
      Downstreams: await neighboursJson(downstreamsOf(request, links, entries), tables, run, request.hasTenants),
      FilteredByACLs: false,
    };
    return { kind: 'members', members };
  };

function upstreamsOf(request: TopologyRequest, links: MeshLinks, entries: StoredEntries): Side {
  const { service, kind, datacenter } = request;
  const isRouted = (name: StoredName): boolean => ROUTING_KINDS.some((one) => entries.get(one, name) !== undefined);
  const routed = ROUTING_KINDS.flatMap((one) => entries.ofKind(one))
    .map(({ Name }) => Name)
    .filter((name) => partitionOfName(name) === partitionOfName(service));
  return {
    service,
    registered: links.upstreams,
    candidates: kind === '' && links.unbound.has(service) ? [...links.services, ...routed] : [],
    decisions: decisionsOf(request, 'destination', entries),
    routedTo: (name) => (isRouted(name) ? datacenter : undefined),
  };
}

const downstreamsOf = (request: TopologyRequest, links: MeshLinks, entries: StoredEntries): Side => ({
  service: request.service,
  registered: links.downstreams,
  candidates: [...links.services, ...links.ingressGateways].filter((name) => links.unbound.has(name)),
  decisions: decisionsOf(request, 'source', entries),
});

function decisionsOf(
  { service, isAllowedByDefault }: TopologyRequest,
  others: 'source' | 'destination',
  entries: StoredEntries,
): Decisions {
  const own = others === 'source' ? 'destination' : 'source';
  const intentions = matchIntentions(entries.stored(serviceIntentions), own, service, externalIn(entries));
  return new Decisions(intentions, others, isAllowedByDefault);
}

/** The UI warns when only some of the proxies are transparent. */
function isFullyTransparent(tables: ReadTables, service: StoredName): boolean {
  const proxies = tables.services.connectFor(service);
  return proxies.length > 0 && proxies.every(({ proxy }) => isTransparent(proxy));
}

/** Which metrics the UI asks for. All requests of a gateway are counted by TCP, unless each listener speaks HTTP. */
function protocolFor({ service, kind }: TopologyRequest, entries: StoredEntries): string {
  if (kind === '') return protocolOf(entries, service);
  const gateway = kind === apiGateway.kind ? entries.get(apiGateway, service) : entries.get(ingressGateway, service);
  if (!gateway) return '';
  const protocols = (gateway.Listeners ?? []).map(({ Protocol }) => Protocol);
  return protocols.length > 0 && protocols.every(isHttpLike) ? 'http' : 'tcp';
}
