import { apiGateway, ingressGateway, terminatingGateway } from '@tribune/config-entry';
import { type Read, healthRecord, namesOtherTenant, nodeRecord } from '@tribune/consul-data/forms';
import { PEER_EXPORTS } from '@tribune/model';
import { instanceHealth } from '@tribune/state-store';
import { indexedNodesWithGateways, serviceDumpRequest } from '../structures/mesh';
import { instancesOf } from './instances';
import { entriesOfKind } from './local-state';
import { askerOf, method, type Call } from './method';

type Request = Read<typeof serviceDumpRequest>;

const WATCHES = ['services', 'nodes', 'checks'] as const;
const GATEWAYS = [ingressGateway.kind, terminatingGateway.kind, apiGateway.kind];

/** Those that a filter selects, or that a peered cluster exports. */
async function listed(request: Request, call: Call, peer = ''): Promise<readonly object[]> {
  const { Datacenter: dc, AllowStale: stale, Filter: filter } = request;
  const question = { path: ['internal', 'ui', 'services'], query: { dc, stale, filter, peer } } as const;
  const { json } = await call.api.ask(question, askerOf(call, request));
  const names = (json as readonly { readonly Name: string }[]).map(({ Name }) => Name);
  return [...(await instancesOf(names, ['service'], request, call, { filter, peer })).values()].flat();
}

/** Which services are behind which gateway. */
async function links(request: Request, call: Call): Promise<readonly object[]> {
  const names = GATEWAYS.flatMap((kind) => entriesOfKind(call.state.tables, kind)).map(({ name }) => name);
  const asker = askerOf(call, request);
  const ask = (name: string) => call.api.ask({ path: ['catalog', 'gateway-services', name] }, asker);
  // A token may not read all of them.
  const answers = await Promise.allSettled(names.map(ask));
  return answers
    .flatMap((one) => (one.status === 'fulfilled' ? ((one.value.json ?? []) as readonly object[]) : []))
    .filter((link) => !namesOtherTenant(link));
}

/** All instances: for the list of services in the web UI, or those of one kind for mesh gateways. */
export const serviceDump = method(serviceDumpRequest, indexedNodesWithGateways, async (request, call) => {
  const { ServiceKind: kind, UseServiceKind: isKind, NodesOnly, Filter, PeerName } = request;
  const { value, ...meta } = await call.state.read(request, call.signal, (tables) => ({
    index: Math.max(1, ...WATCHES.map((name) => tables.indexes.get(name))),
    watch: WATCHES,
    value: [...tables.services.rows()]
      .filter((row) => !isKind || row.kind === kind)
      .flatMap((row) => instanceHealth(tables, row) ?? []),
  }));
  if (NodesOnly) return { Nodes: value.map(({ node }) => ({ Node: nodeRecord(node) })), ...meta };
  const Nodes = PeerName !== '' ? [] : Filter === '' ? value.map(healthRecord) : await listed(request, call);
  if (isKind) return { Nodes, ...meta };
  // A read of a migrated peer fails until it has sent its services, and must not take the whole list with it.
  const peers = PeerName === '' ? entriesOfKind(call.state.tables, PEER_EXPORTS).map(({ name }) => name) : [PeerName];
  const imported = await Promise.all(peers.map((peer) => listed(request, call, peer)));
  const Gateways = PeerName === '' ? await links(request, call) : [];
  return { Nodes, ImportedNodes: imported.flat(), Gateways, ...meta };
});
