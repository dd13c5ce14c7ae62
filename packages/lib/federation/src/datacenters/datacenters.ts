import type { Agent } from 'node:http';
import type { Clock, Logger, Random, Security, Startable } from '@tribune/platform';
import { serverNameOf } from '@tribune/model';
import {
  connectPublicApi,
  connectState,
  TunnelAgent,
  type CatalogApi,
  type MembershipApi,
  type PublicClient,
  type Sender,
  type Tunnel,
  type TunnelOptions,
} from '@tribune/protocol';
import { RemoteState } from './remote-state';
import { byDistance, type PlacedServer } from './distances';
import type { GatewayRoutes } from './gateway-routes';
import { JsonCatalog } from './json-catalog';
import type { RemoteCatalogs } from './remote-catalogs';
import { RemoteTunnel } from './remote-tunnel';
import { WanServers } from './wan-servers';

export interface DatacentersOptions {
  readonly datacenter: string;
  /** The DNS domain, which is part of the names in certificates. */
  readonly domain: string;
  /** Of connections to servers. */
  readonly security: Security;
}

interface Link {
  readonly tunnel: Tunnel;
  readonly agent: Agent;
  readonly isOfConsul: boolean;
}

function closeLink({ agent, tunnel }: Link): void {
  agent.destroy();
  tunnel.close();
}

/** Connections to servers in other datacenters, which all requests share: one for the HTTP API, one for the catalog. */
export class Datacenters implements Startable, RemoteCatalogs {
  private readonly servers: WanServers;
  private readonly links = new Map<string, Link>();
  private readonly catalogs = new Map<string, PublicClient>();

  constructor(
    private readonly options: DatacentersOptions,
    private readonly collaborators: {
      readonly membership: MembershipApi;
      readonly clock: Clock;
      readonly random: Random;
      readonly logger: Logger;
      /** @default servers are reached at their addresses */
      readonly gateways?: GatewayRoutes | undefined;
      /** Connects to the servers of a datacenter that is run by Consul. @default there is no path to it */
      readonly consul?: (options: TunnelOptions & { readonly datacenter: string }) => Tunnel;
    },
  ) {
    this.servers = new WanServers(collaborators);
  }

  async start(): Promise<void> {
    await this.servers.start();
  }

  async stop(): Promise<void> {
    await this.servers.stop();
    this.links.forEach(closeLink);
    this.links.clear();
    for (const client of this.catalogs.values()) client.close();
    this.catalogs.clear();
  }

  /** Undefined for this datacenter, and for those of which no server is known. */
  agentFor(datacenter: string): Agent | undefined {
    if (datacenter === this.options.datacenter || this.addresses(datacenter).length === 0) return undefined;
    const isOfConsul = this.servers.isOfConsul(datacenter);
    let link = this.links.get(datacenter);
    if (link && link.isOfConsul !== isOfConsul) {
      closeLink(link);
      link = undefined;
    }
    if (!link) this.links.set(datacenter, (link = this.connect(datacenter, isOfConsul)));
    return link.agent;
  }

  /** Whether there is any datacenter besides this one. */
  get hasOthers(): boolean {
    return this.servers.datacenters.some((one) => one !== this.options.datacenter);
  }

  isOfConsul(datacenter: string): boolean {
    return this.servers.isOfConsul(datacenter);
  }

  /** A copy of the state of another datacenter, for who starts and stops it. */
  stateOf(datacenter: string, token: string): RemoteState {
    if (this.servers.isOfConsul(datacenter))
      throw new Error(`the datacenter ${datacenter} is run by Consul: Tribune replicates no keys from there`);
    return new RemoteState(
      connectState({ ...this.collaborators, ...this.reached(datacenter), probedLane: 'state' }),
      token,
      this.collaborators,
    );
  }

  catalogFor(datacenter: string, token: () => string, sender?: Sender): CatalogApi | undefined {
    if (datacenter === this.options.datacenter || this.addresses(datacenter).length === 0) return undefined;
    if (this.servers.isOfConsul(datacenter)) return new JsonCatalog(this.agentFor(datacenter)!, token);
    let client = this.catalogs.get(datacenter);
    if (!client)
      this.catalogs.set(datacenter, (client = connectPublicApi({ ...this.reached(datacenter), probedLane: 'calls' })));
    return client.catalogFor(token, sender);
  }

  async names(): Promise<readonly string[]> {
    const { membership } = this.collaborators;
    const { datacenter: own } = this.options;
    const members = (await membership.members('wan')).filter(
      ({ tags, status }) => tags.role === 'consul' && tags.dc && status !== 'left',
    );
    if (members.length === 0) return [own];
    const place = async ({ name, tags }: (typeof members)[number]): Promise<PlacedServer> => ({
      datacenter: tags.dc!,
      coordinate: await membership.coordinate('wan', name),
    });
    const { name } = await membership.localMember();
    const [from, ...servers] = await Promise.all([
      membership.coordinate('wan', `${name}.${own}`),
      ...members.map(place),
    ]);
    return byDistance(own, from, servers);
  }

  /** In the order in which they are tried. */
  private addresses(datacenter: string): readonly string[] {
    if (this.servers.isOfConsul(datacenter) && !this.collaborators.consul) return [];
    return this.gateways(datacenter) ?? this.servers.addresses(datacenter);
  }

  private connect(datacenter: string, isOfConsul: boolean): Link {
    const { consul } = this.collaborators;
    const servers = (): readonly string[] => this.gateways(datacenter) ?? this.servers.all(datacenter);
    const connect = isOfConsul && consul ? (options: TunnelOptions) => consul({ ...options, datacenter }) : undefined;
    const reached = { datacenter, ...this.reached(datacenter), servers, ...(connect && { connect }) };
    const tunnel = new RemoteTunnel(reached, this.collaborators);
    return { tunnel, agent: new TunnelAgent(tunnel), isOfConsul };
  }

  /** Servers of Consul are always reached at their addresses. */
  private gateways(datacenter: string): readonly string[] | undefined {
    return this.servers.isOfConsul(datacenter) ? undefined : this.collaborators.gateways?.to(datacenter);
  }

  private reached(datacenter: string): { readonly servers: () => readonly string[]; readonly security: Security } {
    const { domain, security } = this.options;
    return {
      servers: () => this.addresses(datacenter),
      security: security === 'plain' ? security : security.withServerName(serverNameOf(datacenter, domain)),
    };
  }
}
