import { joinHostPort, messageOf, type Clock, type Logger, type Timer } from '@tribune/platform';
import { segmentAddressTag, type Member } from '@tribune/model';
import { nameInWan } from './joined-pool';

/** A pool that all servers of the LAN pool belong to. */
export interface FloodTarget {
  /** The name that a server has there. */
  readonly nameOf: (server: string) => string;
  /** `host:port` of a server there; undefined when it is not in such a pool. */
  readonly addressOf: (server: Member) => string | undefined;
  /** Of a pool with other datacenters: who claims to be of this one must be in the LAN pool. */
  readonly datacenter?: string;
}

export const wanPool = (datacenter: string): FloodTarget => ({
  datacenter,
  nameOf: (server) => nameInWan(server, datacenter),
  addressOf: ({ address, tags }) =>
    tags.wan_join_port === undefined ? undefined : joinHostPort(address, Number(tags.wan_join_port)),
});

export const segmentPool = (segment: string): FloodTarget => ({
  nameOf: (server) => server,
  addressOf: ({ tags }) => tags[segmentAddressTag(segment)],
});

/** The pool of a partition is at the port of the LAN pool. */
export const sharedPortPool: FloodTarget = {
  nameOf: (server) => server,
  addressOf: ({ address, port }) => joinHostPort(address, port),
};

export interface FloodCollaborators {
  readonly clock: Clock;
  readonly logger: Logger;
  /** Of the LAN pool. */
  readonly local: () => readonly Member[];
  /** Of the other pool. */
  readonly known: () => readonly Member[];
  /** Joins the other pool. */
  readonly join: (
    addresses: readonly string[],
  ) => Promise<{ readonly joined: number; readonly errors: readonly string[] }>;
}

/** As in Consul. */
const INTERVAL_MS = 60_000;
/** A server joins the LAN pool before its other pools listen. */
const RETRY_MS = 2_000;

/**
 * Brings the servers of the LAN pool into another pool: one server that an operator joined is enough. Compares the pools after
 * each change of a server, and regularly.
 */
export class ServerFlood {
  private timer: Timer | undefined;
  private isJoining = false;
  private isStopped = false;
  private strangers = new Set<string>();

  constructor(
    private readonly target: FloodTarget,
    private readonly collaborators: FloodCollaborators,
  ) {}

  /** A server has joined the LAN pool, or may have. */
  compare(): void {
    if (this.isJoining || this.isStopped) return;
    this.timer?.cancel();
    this.isJoining = true;
    void this.joinMissing().then((isComplete) => {
      this.isJoining = false;
      if (!this.isStopped)
        this.timer = this.collaborators.clock.setTimer(isComplete ? INTERVAL_MS : RETRY_MS, () => this.compare());
    });
  }

  stop(): void {
    this.isStopped = true;
    this.timer?.cancel();
  }

  private async joinMissing(): Promise<boolean> {
    const { local, known, join, logger } = this.collaborators;
    const servers = local();
    if (this.target.datacenter !== undefined) this.warnOfStrangers(servers, known(), this.target.datacenter);
    const missing = missingServers(servers, known(), this.target);
    if (missing.length === 0) return true;
    try {
      const { joined, errors } = await join(missing);
      logger.debug('servers of the LAN pool join another pool', { missing, joined, errors });
    } catch (error) {
      logger.debug('servers of the LAN pool cannot join another pool', { missing, reason: messageOf(error) });
    }
    return missingServers(local(), known(), this.target).length === 0;
  }

  /** Another cluster with the name of this datacenter gets a part of the requests to it. */
  private warnOfStrangers(servers: readonly Member[], known: readonly Member[], datacenter: string): void {
    // A server that waits for those of Consul is given no LAN pool to compare with.
    if (servers.length === 0) return;
    const own = new Set(servers.map(({ name }) => this.target.nameOf(name)));
    const names = known
      .filter(({ name, status, tags }) => status === 'alive' && tags.dc === datacenter && !own.has(name))
      .map(({ name }) => name);
    // Only after a second look: the LAN pool may be slower than the WAN pool.
    const certain = names.filter((name) => this.strangers.has(name));
    if (certain.length > 0)
      this.collaborators.logger.warn(
        'servers of the WAN pool claim to be of this datacenter, but are not in its LAN pool',
        { datacenter, servers: certain },
      );
    this.strangers = new Set(names);
  }
}

/** `host:port` in the other pool of the LAN's servers that are not in it. */
export function missingServers(
  local: readonly Member[],
  known: readonly Member[],
  { nameOf, addressOf }: FloodTarget,
): readonly string[] {
  const names = new Set(known.filter(({ status }) => status === 'alive').map(({ name }) => name));
  return local.flatMap((server) => {
    const { name, status, tags } = server;
    const isMissing = tags.role === 'consul' && status === 'alive' && !names.has(nameOf(name));
    const address = isMissing ? addressOf(server) : undefined;
    return address === undefined ? [] : [address];
  });
}
