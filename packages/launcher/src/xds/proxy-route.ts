import type { Security } from '@tribune/platform';
import { FeedServer, isSameServer, ServersChannel, type RelayOptions } from '@tribune/protocol';

/** Carries the proxies of a client agent to one server, and changes to another when that one has too many, or no leader. */
export class ProxyRoute {
  readonly relay: RelayOptions = {
    client: () => this.channel.client(),
    overloaded: (address) => this.avoid(address),
  };
  private avoided = '';
  private readonly channel: ServersChannel;

  /** @param servers `host:port`, in the order in which they are to be used */
  constructor(
    private readonly servers: () => readonly string[],
    security: Security,
    feedServer = new FeedServer(),
    agentCount?: () => number,
  ) {
    const isAvoided = (address: string): number => Number(address === this.avoided);
    const ordered = (): readonly string[] =>
      feedServer.first(servers()).toSorted((a, b) => isAvoided(a) - isAvoided(b));
    this.channel = new ServersChannel({ servers: ordered, security, agentCount });
    feedServer.follow((_, wasLeaderless) => wasLeaderless && this.reconnect(''));
  }

  close(): void {
    this.channel.close();
  }

  private avoid(address: string): void {
    const server = this.servers().find((one) => isSameServer(one, address));
    if (server !== undefined && this.servers().length > 1) this.reconnect(server);
  }

  /** The proxies of this agent follow when the old connection has closed. */
  private reconnect(avoided: string): void {
    this.avoided = avoided;
    this.channel.reconnect();
  }
}
