import type { Security } from '@tribune/platform';
import { ServersChannel, type RelayOptions } from '@tribune/protocol';

/** Carries the proxies of a client agent to one server, and changes to another when that one has too many. */
export class ProxyRoute {
  readonly relay: RelayOptions = {
    client: () => this.channel.client(),
    overloaded: (address) => this.avoid(address),
  };
  private avoided = '';
  private channel: ServersChannel;

  /** @param servers `host:port`, in the order in which they are to be used */
  constructor(
    private readonly servers: () => readonly string[],
    private readonly security: Security,
  ) {
    this.channel = this.newChannel();
  }

  close(): void {
    this.channel.close();
  }

  /** The other proxies of this agent follow when the old connection has closed. */
  private avoid(address: string): void {
    const server = this.servers().find((one) => withoutBrackets(one) === withoutBrackets(address));
    if (server === undefined || this.servers().length < 2) return;
    this.avoided = server;
    this.channel.close();
    this.channel = this.newChannel();
  }

  private newChannel(): ServersChannel {
    const isAvoided = (address: string): number => Number(address === this.avoided);
    const servers = (): readonly string[] => this.servers().toSorted((a, b) => isAvoided(a) - isAvoided(b));
    return new ServersChannel({ servers, security: this.security });
  }
}

const withoutBrackets = (address: string): string => address.replace(/[[\]]/g, '');
