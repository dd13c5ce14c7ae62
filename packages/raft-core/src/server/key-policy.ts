import { KEY_PROOF_LEVEL } from '@tribune/model';
import type { StateMachine } from '@tribune/state-store';
import type { KeyPolicy } from '../transport/key-proof';
import type { LanMembers } from './lan-members';
import type { RaftServerCollaborators } from './options';

/** Raft needs the gossip key where gossip needs it, no certificate is demanded, and all servers can prove the key. */
export function keyPolicy(
  { gossipKeys, security }: Pick<RaftServerCollaborators, 'gossipKeys' | 'security'>,
  machine: Pick<StateMachine, 'enforcedLevel'>,
  members: Pick<LanMembers, 'lowestLevel' | 'serverById'>,
  addresses: KeyPolicy['addresses'],
): KeyPolicy | undefined {
  // A server with an empty disk has no level, but it knows every sender from gossip.
  const announcedWith = (sender: string): number =>
    Math.min(members.lowestLevel, members.serverById(sender)?.level ?? 0);
  return (
    gossipKeys && {
      keys: () => gossipKeys.current(),
      addresses,
      asks: () => gossipKeys.areRequired && (security === 'plain' || !security.settings.verifyIncoming),
      requires: (sender) => Math.max(machine.enforcedLevel, announcedWith(sender)) >= KEY_PROOF_LEVEL,
    }
  );
}
