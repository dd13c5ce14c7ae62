import { nextVoteChange } from './vote-change';
import { canTakeOver, generationsOf, type RatedServer, type VoteRules } from './voters';

/** Consul's names. */
export type UpgradeStatus =
  | 'idle'
  /** The newer servers are too few. */
  | 'await-new-voters'
  | 'promoting'
  | 'leader-transfer'
  | 'demoting'
  /** They vote alone, but are fewer than the others were. */
  | 'await-new-servers'
  /** The others can be stopped. */
  | 'await-server-removal';

/** How far the servers of the newer version have taken over. */
export function upgradeStatus(servers: readonly RatedServer[], rules: VoteRules): UpgradeStatus {
  const generations = generationsOf(servers, rules);
  const { newer, others } = generations;
  if (others.length === 0) return 'idle';
  if (!canTakeOver(generations, rules)) return 'await-new-voters';
  const change = nextVoteChange(servers, rules);
  if (change)
    return change.kind === 'leader' ? 'leader-transfer' : change.promote.length > 0 ? 'promoting' : 'demoting';
  return newer.length < others.length ? 'await-new-servers' : 'await-server-removal';
}
