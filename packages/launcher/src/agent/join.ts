import { messageOf, sleep, type Clock, type Logger } from '@tribune/platform';
import type { MembershipApi, Pool } from '@tribune/protocol';
import { parseHostPort } from '../config/build/addresses';
import type { HostPort, JoinPlan } from '../config/agent-config';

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

const CLOUD = /^\s*provider=/;

/** Tries to join until one address answers or `retry_max` is reached. */
export async function joinPool(
  pool: Pool,
  plan: JoinPlan,
  collaborators: JoinCollaborators,
  signal: AbortSignal,
): Promise<JoinFailure> {
  const { clock, logger, own, joined } = collaborators;
  const others = plan.addresses.filter((address) => !isOwn(address, own));
  const isListed = others.length < plan.addresses.length;
  const cluster = pool.toUpperCase();
  if (isListed) joined();
  if (others.length === 0) return undefined;
  for (let attempt = 1; !signal.aborted; attempt++) {
    const { joined: nodes, errors } = await join(pool, others, collaborators);
    if (nodes > 0) {
      logger.info('Join cluster completed. Synced with initial agents', { cluster, num_agents: nodes, attempt });
      if (!isListed) joined();
      return undefined;
    }
    if (plan.attemptsMax > 0 && attempt >= plan.attemptsMax) return `max join retry exhausted (${pool}), exiting`;
    if (signal.aborted) break;
    logger.warn('Join cluster failed, will retry', { cluster, retryInMs: plan.intervalMs, errors });
    await sleep(clock, plan.intervalMs, signal);
  }
  return undefined;
}

function isOwn(address: string, own: HostPort): boolean {
  const given = parseHostPort(address, own.port);
  return given?.host === own.host && given.port === own.port;
}

async function join(pool: Pool, addresses: readonly string[], { membership }: JoinCollaborators) {
  const reachable = addresses.filter((address) => !CLOUD.test(address));
  const errors = addresses.length > reachable.length ? ['cloud auto-join (provider=...) is not supported'] : [];
  if (reachable.length === 0) return { joined: 0, errors };
  return membership.join(pool, reachable).then(
    (outcome) => ({ joined: outcome.joined, errors: [...errors, ...outcome.errors] }),
    (error: unknown) => ({ joined: 0, errors: [...errors, messageOf(error)] }),
  );
}

export const isCloudAddress = (address: string): boolean => CLOUD.test(address);
