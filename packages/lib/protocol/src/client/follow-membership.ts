import { messageOf, sleep, type Clock, type Logger } from '@tribune/platform';
import type { MembershipApi, MembershipEvent } from '../api/membership';

export interface MembershipSource {
  readonly membership: Pick<MembershipApi, 'watch'>;
  readonly clock: Clock;
  readonly logger: Logger;
}

const RETRY_MS = 250;

/**
 * Keeps a watch of `gossip` open until the signal aborts. Each connection begins with a snapshot of every pool, from which on no
 * event is missed.
 *
 * @param lost is called when a connection ends, because the events until the next snapshot are missed
 */
export async function followMembership(
  { membership, clock, logger }: MembershipSource,
  signal: AbortSignal,
  receive: (event: MembershipEvent) => void,
  lost?: () => void,
): Promise<void> {
  while (!signal.aborted) {
    try {
      for await (const event of membership.watch(signal)) receive(event);
    } catch (error) {
      if (!signal.aborted) logger.debug('membership watch interrupted', { reason: messageOf(error) });
    }
    lost?.();
    await sleep(clock, RETRY_MS, signal);
  }
}
