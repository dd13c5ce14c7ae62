import { VisibleTables } from '@tribune/acl';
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

/** The services that a service connects to, and those that connect to it. As in Consul, a token only limits which of their instances it sees. */
export const topologyQuery =
  (request: TopologyRequest): CatalogQuery =>
  async (tables, run) => {
    const { service, kind, datacenter } = request;
    const entries = new StoredEntries(tables);
    const all = tables instanceof VisibleTables ? tables.all : tables;
    const links = await MeshLinks.of(service, datacenter, all, run);
    const members = {
      Protocol: protocolFor(request, entries),
      TransparentProxy: kind === '' && isFullyTransparent(all, service),
      Upstreams: await neighboursJson(upstreamsOf(request, links, entries), tables, run, request.hasTenants),
      Downstreams: await neighboursJson(downstreamsOf(request, links, entries), tables, run, request.hasTenants),
      FilteredByACLs: tables instanceof VisibleTables && tables.hasHidden,
    };
    return { kind: 'members', members };
  };

function upstreamsOf(request: TopologyRequest, links: MeshLinks, entries: StoredEntries): Side {
  const { service, kind, datacenter } = request;
  const isRouted = (name: StoredName): boolean => ROUTING_KINDS.some((one) => entries.get(one, name) !== undefined);
  const isUnbound = kind === '' && links.unbound.has(service);
  // No index finds intentions by their source, so they are read only if there can be an upstream.
  const intentions = isUnbound || links.upstreams.size > 0 ? entries.stored(serviceIntentions) : [];
  const matching = matchIntentions(intentions, 'source', service, externalIn(entries));
  return {
    service,
    registered: links.upstreams,
    candidates: isUnbound ? [...links.services(), ...routedBeside(service, entries)] : [],
    decisions: new Decisions(matching, 'destination', request.isAllowedByDefault),
    routedTo: (name) => (isRouted(name) ? datacenter : undefined),
  };
}

/** Returns the names of the routing entries in the partition of a service. */
const routedBeside = (service: StoredName, entries: StoredEntries): readonly StoredName[] =>
  ROUTING_KINDS.flatMap((one) => entries.ofKind(one))
    .map(({ Name }) => Name)
    .filter((name) => partitionOfName(name) === partitionOfName(service));

function downstreamsOf(
  { service, isAllowedByDefault }: TopologyRequest,
  links: MeshLinks,
  entries: StoredEntries,
): Side {
  const matching = matchIntentions(entries.intentionsTo(service), 'destination', service, externalIn(entries));
  const decisions = new Decisions(matching, 'source', isAllowedByDefault);
  const candidates = links.unboundCallers((name) => decisions.mayConnect(name));
  return { service, registered: links.downstreams, candidates, decisions };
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
