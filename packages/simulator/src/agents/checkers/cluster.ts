import type { History, Tenure } from '../history';
import { seconds, type Checker } from './findings';

/** An idle agent may have this many more timers or sockets than at its start, such as those of a leader or of pools. */
const SLACK = { timers: 60, sockets: 30 };

/** A node that has lost its disk comes back as a new one, so its sessions, its instances and its vote may go. */
const lostDiskMs = ({ outages }: History, node: string | undefined): number =>
  outages.find(({ agent, kind }) => agent === node && kind === 'lost disk')?.fromMs ?? Infinity;

const endOf = (history: History, { validUntilMs, unlockedMs = Infinity, node }: Tenure): number =>
  Math.min(validUntilMs, unlockedMs, lostDiskMs(history, node));

/** Nobody gets a lock while another holder may still rely on it. */
export const oneLockHolder: Checker = function* (history) {
  const holders = history.tenures.filter(
    (tenure): tenure is Tenure & { lockedMs: number } => tenure.lockedMs !== undefined,
  );
  for (const first of holders)
    for (const second of holders) {
      const bothUntilMs = Math.min(endOf(history, first), endOf(history, second));
      if (first.lockedMs < second.lockedMs && second.lockedMs < bothUntilMs)
        yield `${second.holder} got the lock at ${seconds(second.lockedMs)}, while ${first.holder} held it`;
    }
};

/** No session and no lease ends before its TTL has passed. */
export const noEarlyExpiry: Checker = function* (history) {
  for (const tenure of history.tenures) {
    const { kind, holder, endedMs = Infinity, validUntilMs } = tenure;
    if (endedMs < endOf(history, tenure))
      yield `the ${kind} ${holder} was gone at ${seconds(endedMs)}, but valid until ${seconds(validUntilMs)}`;
  }
};

/** No voter and no registered instance is removed, unless its machine has lost its disk. */
export const noRemovals: Checker = function* (history) {
  for (const { kind, agent, receivedMs, nodes } of history.censuses) {
    if (!nodes || (kind !== 'voters' && kind !== 'instances')) continue;
    for (const node of kind === 'voters' ? history.servers : history.agents)
      if (!nodes.includes(node) && receivedMs < lostDiskMs(history, node))
        yield `at ${seconds(receivedMs)}, the ${kind} at ${agent} lack ${node}`;
  }
};

/** After the workloads have ended, an agent's timers and sockets return to their former level. */
export const noLeaks: Checker = function* ({ resources }) {
  for (const { agent, before, after } of resources)
    for (const kind of ['timers', 'sockets'] as const)
      if (after[kind] > before[kind] + SLACK[kind])
        yield `${agent} had ${before[kind]} ${kind}, and now has ${after[kind]}`;
};
