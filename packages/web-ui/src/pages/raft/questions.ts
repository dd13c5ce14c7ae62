import { call } from '../../api/request';
import type { Autopilot, ServerState } from '../../live/autopilot';
import { ask } from '../../shell/question';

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

/** Most voters must agree on each write. */
const majorityOf = (voters: number): number => Math.floor(voters / 2) + 1;

export function askToRemove({ ID, Name, Status }: ServerState, { Servers }: Autopilot): void {
  const voters = Object.values(Servers).filter((server) => server.Status !== 'non-voter').length;
  const left = Status === 'voter' ? voters - 1 : voters;
  ask({
    title: `Remove ${Name} from the cluster?`,
    text: 'It gets no more changes and does not vote. Stop the agent on that machine first, or it joins again.',
    facts: [
      ['Voters left', `${left} of ${voters}`],
      ['Failure tolerance afterwards', String(left - majorityOf(left))],
    ],
    commands: () => [{ name: 'operator raft remove-peer', flags: { id: ID } }],
    verb: 'Remove',
    act: async () => {
      await call('DELETE /v1/operator/raft/peer', { id: ID });
      return `${Name} was removed`;
    },
  });
}
