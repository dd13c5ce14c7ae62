import type { RenewalRequest, TermConfirmation } from '@tribune/protocol';
import type { TermClaim } from '../core/term-claim';
import type { ReadFence } from './read-fence';
import type { ServerLimits } from './server-limits';
import { renewAtLeader, type RenewalParts } from './session-renewals';

export interface ConfirmationParts extends RenewalParts {
  readonly claimTerm: () => TermClaim | undefined;
  readonly cluster: () => string | undefined;
  readonly fence: ReadFence;
  readonly limits: ServerLimits;
}

/** Gives this server's part of a quorum that an agent collects (R31), without a message to another server. */
export async function confirmTerm(
  requests: readonly RenewalRequest[],
  parts: ConfirmationParts,
): Promise<TermConfirmation | undefined> {
  const { claimTerm, cluster, fence, limits, gate, view } = parts;
  // A rate limit counts only ordinary fences.
  const claim = limits.hasReadRate ? undefined : claimTerm();
  if (!claim) return undefined;
  const { id: serverId, leaderId, voters } = claim;
  const term = `${cluster()} ${leaderId} ${claim.term}`;
  if (serverId !== leaderId) return { term, serverId, voters, revision: view.revision, renewals: [] };
  const revision = await fence.revisionAt(claim.commitIndex);
  const renewals = await Promise.all(
    requests.map(({ id, token, tenant }) => renewAtLeader(id, token, tenant, parts, revision).catch(() => undefined)),
  );
  return gate.isOpen && claimTerm()?.term === claim.term ? { term, serverId, voters, revision, renewals } : undefined;
}
