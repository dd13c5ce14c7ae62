import { NO_ACCESS_CONTROL, type LocalAccessControl } from '@tribune/acl';
import { unavailable } from '@tribune/protocol';
import type { View } from '@tribune/state-store';
import type { RaftServerCollaborators, RaftServerOptions } from './options';
import { TimedResolver, tokenMetrics } from './timed-resolver';

const CATCHING_UP = 'No cluster leader: this server checks no token until it has caught up with a leader';

export interface ServerAccessParts {
  readonly collaborators: RaftServerCollaborators;
  readonly view: View;
  /** While this is false, the tables may still contain revoked tokens. */
  readonly canCheckTokens: () => boolean;
}

/** Returns the access control that resolves tokens from a server's own tables. */
export function serverAccess(
  { accessControl, datacenter, primaryDatacenter = datacenter }: RaftServerOptions,
  { collaborators, view, canCheckTokens }: ServerAccessParts,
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
    requireCurrent: (): void => {
      if (!canCheckTokens()) throw unavailable(CATCHING_UP);
    },
  };
  return new TimedResolver(metrics, view, options, () => clock.wallMs());
}
