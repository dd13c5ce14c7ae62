import { call } from '../../api/request';
import type { Autopilot, ServerState } from '../../live/autopilot';
import { ask, explain } from '../../shell/question';
import { remainingWithout } from './removal';

export const askToLead = ({ ID, Name }: ServerState): void =>
  ask({
    title: `Transfer leadership to ${Name}?`,
    text: 'Writes pause for about a tenth of a second. None is lost.',
    commands: () => [{ name: 'operator raft transfer-leader', flags: { id: ID } }],
    verb: 'Transfer',
    act: async () => {
      await call('POST /v1/operator/raft/transfer-leader', { id: ID });
      return `${Name} is the leader`;
    },
  });

export function askToRemove({ ID, Name, Healthy }: ServerState, { Servers }: Autopilot): void {
  const { voters, working, tolerance } = remainingWithout(ID, Object.values(Servers));
  const facts = [
    ['Working voters afterwards', `${working} of ${voters}`],
    ['Failure tolerance afterwards', tolerance < 0 ? 'no quorum' : String(tolerance)],
  ] as const;
  // During an upgrade, the leader can be of a version that would not refuse it.
  if (tolerance < 0 && Healthy) {
    const text = 'That would end the quorum and stop all writes. Restart or remove the failed servers first.';
    return explain({ title: `${Name} cannot be removed now`, text, facts });
  }
  ask({
    title: `Remove ${Name} from the cluster?`,
    text: 'It gets no more changes and does not vote. Stop the agent on that machine first, or it joins again.',
    facts,
    commands: () => [{ name: 'operator raft remove-peer', flags: { id: ID } }],
    verb: 'Remove',
    act: async () => {
      await call('DELETE /v1/operator/raft/peer', { id: ID });
      return `${Name} was removed`;
    },
  });
}
