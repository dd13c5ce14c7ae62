import { ApiError, type Connection, type RelayOptions, type ServerLink } from '@tribune/protocol';

/** Linux repeats a connection request after 1, 3 and 7 s, and its later pauses outlast the end of a partition by up to a minute. */
const CONNECT_MS = 11_000;

/** Carries the proxies of a client agent to the link's server. They stay there until that fails, is abandoned, or has too many. */
export class ProxyRoute {
  readonly relay: RelayOptions = {
    client: () => this.current().stub,
    overloaded: (address) => this.avoid(address),
  };
  private connection: Connection | undefined;
  /** The connection to another server than the link's is being established. */
  private isDetouring = false;

  constructor(private readonly link: ServerLink) {
    link.onAbandon((address) => address === this.connection?.address && this.use(undefined));
  }

  close(): void {
    this.use(undefined);
  }

  private current(): Connection {
    if (!this.connection || !(this.connection.isReady || this.isDetouring)) this.use(this.link.get('proxies'));
    if (!this.connection) throw new ApiError({ code: 'UNAVAILABLE' }, 'no server is known');
    return this.connection;
  }

  /** gRPC may name a peer without the brackets of its IPv6 address. */
  private avoid(peer: string): void {
    const { connection, link } = this;
    if (connection?.address.replace(/[[\]]/g, '') !== peer.replace(/[[\]]/g, '') || !link.hasAlternative) return;
    this.use(link.besides(connection));
    this.isDetouring = true;
    void this.connection?.connect(CONNECT_MS).then(() => (this.isDetouring = false));
  }

  /** The proxies follow when the former connection has closed. */
  private use(next: Connection | undefined): void {
    const { connection: former, link } = this;
    if (next === former) return;
    this.connection = next;
    if (next) link.hold(next);
    next?.limitConnecting(CONNECT_MS, () => this.use(undefined));
    if (!former) return;
    link.retire(former);
    link.release(former);
  }
}
