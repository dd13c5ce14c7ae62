import { sleep, type Clock } from '@tribune/platform';
import type { OperatorResult, PeerRemoval } from '@tribune/protocol';
import { isWorkingVoter, missingQuorumWithout, NOTICED_MS } from '../leader-duties/working-voters';
import type { PeerControl } from '../leader-duties/maintain-peers';
import type { PeerStatus } from '../node/outcomes';

export interface RemovalParts {
  readonly node: PeerControl;
  readonly clock: Clock;
  /** Node name of a server, '' when gossip does not know it. */
  readonly nameOf: (id: string) => string;
}

const CHANGE_TIMEOUT_MS = 2_000;
const CHANGE_RETRY_MS = 50;

/** Removes a server at an operator's request. Undefined when this server does not lead. */
export async function removePeer(removal: PeerRemoval, parts: RemovalParts): Promise<OperatorResult | undefined> {
  const { node, clock } = parts;
  const { id, address, force } = removal;
  const peer = node.status().peers.find((one) => (id ? one.id === id : one.address === address));
  if (!peer) return { ok: false, notFound: true, reason: notFoundReason(removal) };
  if (!force && isWorkingVoter(peer)) await sleep(clock, NOTICED_MS);
  const deadlineMs = clock.monotonicMs() + CHANGE_TIMEOUT_MS;
  // Retries while the leader is new or another change is in progress.
  for (;;) {
    const refusal = force ? undefined : quorumRefusal(peer.id, parts);
    if (refusal) return refusal;
    const outcome = await node.changeMembership([{ kind: 'remove', id: peer.id }]);
    if (outcome.kind === 'changed') return { ok: true };
    if (outcome.kind === 'notLeader') return undefined;
    if (outcome.kind !== 'refused' || !outcome.retryable || clock.monotonicMs() >= deadlineMs)
      return { ok: false, reason: outcome.reason };
    await sleep(clock, CHANGE_RETRY_MS);
  }
}

/** The removal of a server that does not work takes nothing from the quorum, and is never refused. */
function quorumRefusal(id: string, { node, nameOf }: RemovalParts): OperatorResult | undefined {
  const { peers } = node.status();
  const peer = peers.find((one) => one.id === id);
  const missing = peer && isWorkingVoter(peer) && missingQuorumWithout(peers, id);
  if (!missing) return undefined;
  const { voters, needed, failed } = missing;
  const named = (one: PeerStatus): string => nameOf(one.id) || one.id;
  const reason =
    `Removing ${named(peer)} would end the quorum: only ${voters - failed.length} of the other ${voters} voters ` +
    `would work, and writes need ${needed}. Restart or remove ${failed.map(named).join(', ')} first.`;
  return { ok: false, endsQuorum: true, reason };
}

/** Consul's error message. */
function notFoundReason({ id, address }: PeerRemoval): string {
  return id
    ? `id ${JSON.stringify(id)} was not found in the Raft configuration`
    : `address ${JSON.stringify(address ?? '')} was not found in the Raft configuration`;
}
