/** The namespace of the applications. */
export const NAMESPACE = 'shop';
export const PORTS = { http: 8500, grpc: 8502, dns: 8600, application: 8080, docker: 2375 } as const;
export const APPLICATIONS_ADDRESS = '10.0.9.1';
export const DATA_DIR = '/var/lib/tribune';

/** A run on real machines sets a random prefix, so that nobody can guess its tokens. */
const SECRET_PREFIX = process.env.TRIBUNE_SECRET_PREFIX ?? '00000000-0000-4000-8000';

export const secretOf = (number: number): string => `${SECRET_PREFIX}-${String(number).padStart(12, '0')}`;

export const TOKENS = {
  /** It has all permissions, and only sets the cluster up, manages tokens and inspects the servers. */
  operator: secretOf(1),
  /** It may read and write the keys, services and sessions of its namespace. */
  application: secretOf(2),
  /** It has the same rules in another namespace. */
  stranger: secretOf(3),
  dns: secretOf(4),
} as const;

/** The token with which an agent registers its own node. */
export const agentTokenOf = (place: number): string => secretOf(100 + place);

/** Each agent has an instance of this service, with an HTTP check and a sidecar proxy whose upstream is `web`. */
export const LOCAL_SERVICE = 'local';

export interface AgentPlace {
  readonly name: string;
  readonly address: string;
  readonly isServer: boolean;
}

/** The configuration file of an agent. Whatever it does not name has its production default. */
export function settingsOf(places: readonly AgentPlace[], place: number): object {
  const { name, address, isServer } = places[place]!;
  const servers = places.filter((one) => one.isServer).map((one) => one.address);
  const tokens = {
    agent: agentTokenOf(place),
    dns: TOKENS.dns,
    ...(isServer && { initial_management: TOKENS.operator }),
  };
  return {
    ...{ node_name: name, data_dir: DATA_DIR, bind_addr: address, client_addr: '0.0.0.0' },
    ...{ server: isServer, retry_join: servers, leave_on_terminate: false },
    // Snapshots are frequent, so that short runs have some, too.
    ...(isServer && { bootstrap_expect: servers.length, raft_snapshot_threshold: 64, raft_trailing_logs: 32 }),
    encrypt: Buffer.alloc(32, 'gossip').toString('base64'),
    ports: { grpc: PORTS.grpc },
    acl: { enabled: true, default_policy: 'deny', tokens },
  };
}
