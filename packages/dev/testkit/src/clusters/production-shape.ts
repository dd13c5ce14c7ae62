/** The namespace of the applications. */
export const NAMESPACE = 'shop';
export const GOSSIP_KEY = Buffer.alloc(32, 'gossip').toString('base64');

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

/** With these settings of the servers, short runs have snapshots, too. */
export const FREQUENT_SNAPSHOTS = { raft_snapshot_threshold: 64, raft_trailing_logs: 32 } as const;

/** An agent joins the servers at these addresses, and stays a member while it restarts. */
export const roleSettingsOf = (isServer: boolean, servers: readonly string[]): object => ({
  server: isServer,
  retry_join: servers,
  leave_on_terminate: false,
  ...(isServer && { bootstrap_expect: servers.length }),
});

/** Returns the `acl` block of the agent at a place. The given tokens replace the usual ones. */
export const aclOf = (isServer: boolean, place: number, tokens: object = {}): object => ({
  enabled: true,
  default_policy: 'deny',
  tokens: {
    agent: agentTokenOf(place),
    dns: TOKENS.dns,
    ...(isServer && { initial_management: TOKENS.operator }),
    ...tokens,
  },
});
