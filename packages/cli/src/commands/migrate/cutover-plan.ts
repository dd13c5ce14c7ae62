/** A server in the Raft configuration of Consul, with what gossip and Autopilot say about it. */
export interface RaftServer {
  readonly id: string;
  readonly name: string;
  readonly isVoter: boolean;
  readonly isLeader: boolean;
  /** It runs Tribune, and follows Consul's leader. */
  readonly isFollower: boolean;
  readonly isHealthy: boolean;
}

export type CutoverPlan = { readonly successor: RaftServer } | { readonly obstacles: readonly string[] };

/** With fewer, acknowledged writes would rest on one disk after the cutover. */
const FOLLOWERS_MIN = 2;
const HEALTH_RETRIES = 10;
const HEALTH_RETRY_MS = 1_000;

/** Whether the server `own`, which runs Consul, can hand over now, and to whom. */
export function cutoverPlan(own: string, servers: readonly RaftServer[]): CutoverPlan {
  const followers = servers.filter(({ isFollower }) => isFollower);
  const others = servers.filter(({ isFollower, name }) => !isFollower && name !== own);
  const self = servers.find(({ name }) => name === own);
  const obstacles = [
    ...(self?.isLeader || others.length > 0 ? [] : [`${own} is not the leader`]),
    ...others.map(({ name }) => `${name} does not follow as a server of Tribune: replace it or remove it first`),
    ...followers.filter(({ isHealthy }) => !isHealthy).map(({ name }) => `${name} is not healthy: see its /readyz`),
    ...followers.filter((one) => one.isHealthy && !one.isVoter).map(({ name }) => `${name} has no vote yet: wait`),
    ...(followers.length < FOLLOWERS_MIN
      ? [`at least ${FOLLOWERS_MIN} servers of Tribune must follow, and ${followers.length} do`]
      : []),
  ];
  return obstacles.length > 0 ? { obstacles } : { successor: followers[0]! };
}

/** Consul's Autopilot rates the servers every few seconds, so it can call a follower unhealthy whose `/readyz` already succeeds. */
export async function settledServers(
  read: () => Promise<readonly RaftServer[]>,
  sleep: (ms: number) => Promise<void>,
): Promise<readonly RaftServer[]> {
  for (let retries = HEALTH_RETRIES; ; retries--) {
    const servers = await read();
    if (retries === 0 || servers.every(({ isFollower, isHealthy }) => isHealthy || !isFollower)) return servers;
    await sleep(HEALTH_RETRY_MS);
  }
}
