import type { AccessControl, Grant } from '@tribune/acl';
import { sleep, type Clock } from '@tribune/platform';
import { noLeader } from '@tribune/replica';

const POLL_MS = 20;

/**
 * After a start, the tables of a server are too old to check a token by. This access control makes requests wait until they are
 * current, for as long as a write waits for a leader.
 */
export function heldAccess(
  access: AccessControl,
  isCurrent: () => boolean,
  holdMs: number,
  clock: Clock,
): AccessControl {
  /** All requests that wait share one timer. */
  let pause: Promise<void> | undefined;
  const resolveLater = async (secret: string, isUse?: boolean): Promise<Grant> => {
    const untilMs = clock.monotonicMs() + holdMs;
    while (!isCurrent()) {
      if (clock.monotonicMs() >= untilMs) throw noLeader();
      await (pause ??= sleep(clock, POLL_MS).then(() => (pause = undefined)));
    }
    return access.resolve(secret, isUse);
  };
  return {
    isEnabled: access.isEnabled,
    defaultPolicy: access.defaultPolicy,
    knows: (secret) => access.knows?.(secret) ?? false,
    resolve: (secret, isUse) => (isCurrent() ? access.resolve(secret, isUse) : resolveLater(secret, isUse)),
  };
}
