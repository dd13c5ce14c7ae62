import { forOutages, type AccessControl, type Grant } from '@tribune/acl';
import { sleep, type Clock } from '@tribune/platform';
import { noLeader } from '@tribune/replica';

const POLL_MS = 20;

export interface HeldTables {
  /** They have been current at some time since the start. */
  isCurrent(): boolean;
  /** They have the state of a restarted server, which has found no leader. */
  isInOutage(): boolean;
}

/**
 * After a start, the tables of a server may have tokens that were deleted meanwhile. This access control makes requests wait until the
 * tables are current, for as long as a write waits for a leader.
 */
export function heldAccess(access: AccessControl, tables: HeldTables, holdMs: number, clock: Clock): AccessControl {
  const isCurrent = (): boolean => tables.isCurrent();
  const isLastResort = (): boolean => isCurrent() || tables.isInOutage();
  /** All requests that wait share one timer. */
  let pause: Promise<void> | undefined;
  const until = async (isReady: () => boolean): Promise<void> => {
    const untilMs = clock.monotonicMs() + holdMs;
    while (!isReady()) {
      if (clock.monotonicMs() >= untilMs) throw noLeader();
      await (pause ??= sleep(clock, POLL_MS).then(() => (pause = undefined)));
    }
  };
  const held =
    (isReady: () => boolean, source: AccessControl) =>
    (secret: string, isUse?: boolean): Grant | Promise<Grant> =>
      isReady() ? source.resolve(secret, isUse) : until(isReady).then(() => source.resolve(secret, isUse));
  return {
    isEnabled: access.isEnabled,
    defaultPolicy: access.defaultPolicy,
    knows: (secret) => access.knows?.(secret) ?? false,
    resolve: held(isCurrent, access),
    resolveInOutage: held(isLastResort, forOutages(access)),
  };
}
