/** `wasLeaderless` says that the feed has left the previous server because that had no leader. */
type Moved = (address: string, wasLeaderless: boolean) => void;

/**
 * The server that serves an agent's feed and has a leader. Only the feed notices that a server which still responds has lost its
 * quorum, so the agent's other connections follow it. Nothing moves while no server has a leader.
 */
export class FeedServer {
  private address: string | undefined;
  private wasLeaderless = false;
  private readonly followers: Moved[] = [];

  /** `heard` is told each time that a server has a leader, also when the feed has not moved. */
  constructor(private readonly heard?: (address: string) => void) {}

  /** Returns the addresses with that of this server first. */
  first(servers: readonly string[]): readonly string[] {
    const { address } = this;
    if (address === undefined || !servers.includes(address)) return servers;
    return [address, ...servers.filter((one) => one !== address)];
  }

  /** Returns whether the feed has a leader at another server than this one, whose address may be spelled as by gRPC. */
  isBetterThan(leaderless: string): boolean {
    const { address, wasLeaderless } = this;
    return address !== undefined && !wasLeaderless && !isSameServer(address, leaderless);
  }

  follow(moved: Moved): void {
    this.followers.push(moved);
  }

  /** The feed has heard from this server that it has a leader. */
  confirm(address: string): void {
    const { address: before, wasLeaderless } = this;
    this.address = address;
    this.wasLeaderless = false;
    this.heard?.(address);
    if (address !== before) for (const moved of this.followers) moved(address, wasLeaderless);
  }

  /** The feed gives up its server, because that has no leader. */
  abandon(): void {
    this.wasLeaderless = true;
  }
}

/** gRPC may name a peer without the brackets of its IPv6 address. */
export const isSameServer = (a: string, b: string): boolean => a.replace(/[[\]]/g, '') === b.replace(/[[\]]/g, '');
