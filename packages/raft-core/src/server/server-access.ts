import { CATCHING_UP, NO_ACCESS_CONTROL, noteDenialsIn, type LocalAccessControl } from '@tribune/acl';
import { unavailable } from '@tribune/protocol';
import type { View } from '@tribune/state-store';
import type { RaftServerCollaborators, RaftServerOptions } from './options';
import { TimedResolver, tokenMetrics } from './timed-resolver';

export interface ServerAccessParts {
  readonly collaborators: RaftServerCollaborators;
  readonly view: View;
  /** While this is false, the tables may still contain revoked tokens. */
  readonly canCheckTokens: () => boolean;
  /** Returns whether the server has waited in vain for a leader. */
  readonly isInOutage: () => boolean;
}

/** Returns the access control that resolves tokens from a server's own tables. */
export function serverAccess(
  { accessControl, datacenter, primaryDatacenter = datacenter }: RaftServerOptions,
  { collaborators, view, canCheckTokens, isInOutage }: ServerAccessParts,
): LocalAccessControl {
  const { findToken, metrics, clock } = collaborators;
  if (!accessControl) {
    tokenMetrics(metrics, () => ({ known: 0, found: 0 }));
    return NO_ACCESS_CONTROL;
  }
  const options = {
    ...accessControl,
    datacenter,
    isSecondary: primaryDatacenter !== datacenter,
    unknown: (secret: string) => void findToken?.(secret),
    noteLacks: noteDenialsIn(metrics, () => clock.wallMs()),
    requireCurrent: (acceptsOutage: boolean): void => {
      if (!canCheckTokens() && !(acceptsOutage && isInOutage())) throw unavailable(CATCHING_UP);
    },
  };
  return new TimedResolver(metrics, view, options, () => clock.wallMs());
}
