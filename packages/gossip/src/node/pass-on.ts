import { messageOf, type Logger } from '@tribune/platform';
import type { UserEvent } from '@tribune/protocol';
import type { JoinedPool } from './joined-pool';
import { encodeUserEvent, serfEventName } from './user-events';

/** Sends a user event that a server has received in one LAN pool to its other ones. */
export function passOn(event: UserEvent, pools: readonly JoinedPool[], logger: Logger): void {
  if (pools.length === 0) return;
  const payload = encodeUserEvent(event, true);
  for (const { label, node } of pools) {
    try {
      const outcome = node.fireEvent(serfEventName(event.name), payload, false);
      if ('problem' in outcome) logger.warn('user event not passed on', { pool: label, reason: outcome.problem });
    } catch (error) {
      // This server is starting or stopping, and another one passes the event on.
      logger.debug('user event not passed on', { pool: label, reason: messageOf(error) });
    }
  }
}
