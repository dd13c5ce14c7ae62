import { discoverAddresses, isDiscoveryQuery, parseHostPort, type HostPort, type JoinPlan } from '@tribune/config';
import { serverOf, type Member } from '@tribune/model';
import { messageOf, sleep, type Clock, type Logger, type Random } from '@tribune/platform';
import type { MembershipApi, Pool } from '@tribune/protocol';

export interface JoinCollaborators {
  readonly membership: Pick<MembershipApi, 'join'>;
  readonly clock: Clock;
  readonly logger: Logger;
  /** This agent's own address in the pool. Joining it always succeeds and says nothing about the others. */
  readonly own: HostPort;
  /** Called once, when Consul would call the join successful: another agent answered, or this one is in its own list. */
  readonly joined: () => void;
}

/** Why the agent must stop, or undefined. */
export type JoinFailure = string | undefined;

/** While a cloud's API fails, as it does under its rate limit, the interval doubles up to this factor. */
const BACKOFF_MAX = 8;

/** Tries to join until one address answers or `retry_max` is reached. Each attempt runs the queries among the addresses again. */
export async function joinPool(
  pool: Pool,
  plan: JoinPlan,
  collaborators: JoinCollaborators,
  signal: AbortSignal,
): Promise<JoinFailure> {
  const { clock, logger, own, joined } = collaborators;
  const cluster = pool.toUpperCase();
  const hasQueries = plan.addresses.some(isDiscoveryQuery);
  let [hasReported, backoff] = [false, 1];
  const report = (): void => {
    if (!hasReported) joined();
    hasReported = true;
  };
  for (let attempt = 1; !signal.aborted; attempt++) {
    const { addresses, hasFailed } = hasQueries
      ? await discoverAddresses(plan.addresses, logger)
      : { addresses: plan.addresses, hasFailed: false };
    const others = addresses.filter((address) => !isOwn(address, own));
    if (others.length < addresses.length) report();
    if (others.length === 0 && !hasFailed && (hasReported || !hasQueries)) return undefined;
    const { joined: nodes, errors } = await join(pool, others, collaborators);
    if (nodes > 0) {
      logger.info('Join cluster completed. Synced with initial agents', { cluster, num_agents: nodes, attempt });
      report();
      return undefined;
    }
    if (plan.attemptsMax > 0 && attempt >= plan.attemptsMax) return `max join retry exhausted (${pool}), exiting`;
    if (signal.aborted) break;
    // Addresses that are known are tried at the usual interval.
    const retryInMs = plan.intervalMs * (others.length === 0 ? backoff : 1);
    backoff = hasFailed ? Math.min(2 * backoff, BACKOFF_MAX) : 1;
    logger.warn('Join cluster failed, will retry', { cluster, retryInMs, errors });
    await sleep(clock, retryInMs, signal);
  }
  return undefined;
}

export interface RejoinCollaborators extends Omit<JoinCollaborators, 'joined'> {
  readonly membership: Pick<MembershipApi, 'join' | 'members' | 'localMember'>;
  readonly random: Random;
}

/** The members are counted no more often than this, whatever `retry_interval` says. */
const CHECK_MS_MIN = 5_000;

/**
 * Runs the queries of a plan again whenever no other server is alive, as after all servers were replaced by machines with new
 * addresses. Gossip itself retries only the addresses that it knows.
 */
export async function rejoinPool(
  pool: Pool,
  plan: JoinPlan,
  collaborators: RejoinCollaborators,
  signal: AbortSignal,
): Promise<void> {
  if (!plan.addresses.some(isDiscoveryQuery)) return;
  const { clock, random, membership } = collaborators;
  for (;;) {
    // The agents of a datacenter lose their servers together, but must not all ask the cloud at once.
    await sleep(clock, Math.max(plan.intervalMs, CHECK_MS_MIN) * (0.5 + random.next()), signal);
    if (signal.aborted) return;
    if (await hasOtherServer(pool, membership).catch(() => true)) continue;
    await joinPool(pool, { ...plan, attemptsMax: 1 }, { ...collaborators, joined: () => undefined }, signal);
  }
}

/** In the WAN pool, only a server of another datacenter counts. An agent that has left needs none. */
async function hasOtherServer(pool: Pool, membership: RejoinCollaborators['membership']): Promise<boolean> {
  const [own, members] = await Promise.all([membership.localMember(), membership.members(pool)]);
  const isOther = (member: Member): boolean =>
    pool === 'lan' ? member.name !== own.name : member.tags.dc !== own.tags.dc;
  return (
    own.status !== 'alive' ||
    members.some((one) => one.status === 'alive' && serverOf(one) !== undefined && isOther(one))
  );
}

function isOwn(address: string, own: HostPort): boolean {
  const given = parseHostPort(address, own.port);
  return given?.host === own.host && given.port === own.port;
}

async function join(pool: Pool, addresses: readonly string[], { membership }: JoinCollaborators) {
  if (addresses.length === 0) return { joined: 0, errors: ['no address was discovered'] };
  return membership.join(pool, addresses).catch((error: unknown) => ({ joined: 0, errors: [messageOf(error)] }));
}
