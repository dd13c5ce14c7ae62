import { mesh, meshOf } from '@tribune/config-entry';
import { StoredEntries } from '@tribune/config-entry/stored-entries';
import { ExportedMesh } from '@tribune/mesh';
import { apiAddressOf, CONSUL_SERVICE_NAME } from '@tribune/model';
import { joinHostPort, splitHostPort } from '@tribune/platform';
import { serverError } from '@tribune/platform/http-error';
import type { StateApi } from '@tribune/protocol';
import type { Fence } from '@tribune/replica';
import { serviceHealth, type ReadTables } from '@tribune/state-store';
import { DEFAULT_NAME } from '@tribune/tenancy';
import type { PeerContact } from './peering';

export interface ContactOptions {
  readonly datacenter: string;
  readonly peering: {
    readonly grpcPort: number;
    /** How others check the listeners: certificate authorities (PEM; none: no TLS), and the name in their certificates. */
    readonly identity: () => Promise<Omit<PeerContact, 'addresses'>>;
  };
}

/** How other clusters reach the servers of this one. */
export class PeeringContact {
  constructor(
    private readonly state: StateApi,
    private readonly fence: Fence,
    private readonly options: ContactOptions,
  ) {}

  async own(): Promise<PeerContact> {
    const { grpcPort, identity } = this.options.peering;
    if (grpcPort === 0) throw serverError('a grpc bind port must be specified in the configuration for all servers');
    const own = await identity();
    const gateways = await this.gateways();
    if (gateways?.length === 0)
      throw serverError(
        'servers are configured to PeerThroughMeshGateways, but no mesh gateway instances are registered',
      );
    if (gateways && own.serverName === '')
      throw serverError('PeerThroughMeshGateways needs ports.grpc_tls on the servers of this cluster');
    if (gateways) return { addresses: gateways, ...own };
    const { servers } = await this.state.raftConfiguration();
    const { value: wan } = await this.fence.read([{ kind: 'catalog' }], false, wanAddressesIn);
    const addresses = servers
      .filter(({ voter }) => voter)
      .map(({ id, address }) =>
        joinHostPort(wan.get(id) ?? wan.get(address) ?? splitHostPort(address)!.host, grpcPort),
      );
    return { addresses: addresses.sort(), ...own };
  }

  /** The mesh gateways, if others have to reach the servers through them. Without TLS, they could not tell for whom a connection is. */
  private async gateways(): Promise<readonly string[] | undefined> {
    const topics = [{ kind: 'entries', of: mesh.kind }, { kind: 'catalog' }] as const;
    const { value } = await this.fence.read(topics, false, (tables) =>
      usesGateways(tables) ? gatewaysIn(tables, this.options.datacenter, true) : undefined,
    );
    return value;
  }
}

/** The `advertise_addr_wan` of each server, by its ID or else its Raft address. Other clusters may be unable to reach the latter. */
const wanAddressesIn = (tables: ReadTables): ReadonlyMap<string, string> =>
  new Map(
    serviceHealth(tables, CONSUL_SERVICE_NAME).value.map(({ node, service }) => [
      node.id || joinHostPort(node.address, service.port),
      apiAddressOf(node, service, true),
    ]),
  );

/** Whether the servers of peered clusters reach each other through mesh gateways. */
const usesGateways = (tables: ReadTables): boolean =>
  meshOf(new StoredEntries(tables), DEFAULT_NAME)?.Peering?.PeerThroughMeshGateways === true;

/** Where the servers here begin connections to those of peers, if not at the latter themselves. */
export const gatewaysToPeers = (tables: ReadTables, datacenter: string): readonly string[] =>
  usesGateways(tables) ? gatewaysIn(tables, datacenter, false) : [];

const gatewaysIn = (tables: ReadTables, datacenter: string, isRemote: boolean): readonly string[] =>
  new ExportedMesh({ tables, datacenter })
    .gateways(isRemote)
    .map(({ address, port }) => joinHostPort(address, port))
    .sort();
