import type { Stall } from '../history';
import { seconds, type Checker } from './findings';

/** A leader gives way after five seconds without a commit. An election and the next probe take the rest. */
const GIVE_WAY_MS = 12_000;
/** Health follows after those five seconds, with the leader's next look at its followers. */
const NOTICE_MS = 7_000;

/** Returns the last time up to `atMs` at which a write was acknowledged, or else the start of the stall. */
const lastCommitMs = ({ fromMs, probes }: Stall, atMs: number): number =>
  Math.max(fromMs, ...probes.map(({ writtenMs }) => writtenMs).filter((writtenMs) => writtenMs <= atMs));

/** While the servers can form a quorum, one of them commits writes. */
export const steadyCommits: Checker = function* ({ stalls }) {
  for (const stall of stalls) {
    const times = [...stall.probes.map(({ sentMs }) => sentMs), stall.toMs];
    const lateMs = times.find((atMs) => atMs - lastCommitMs(stall, atMs) > GIVE_WAY_MS);
    if (lateMs !== undefined)
      yield `while ${stall.name}, nothing was committed from ${seconds(lastCommitMs(stall, lateMs))} to ${seconds(lateMs)}`;
  }
};

/** No server calls a cluster healthy that commits nothing. */
export const trueHealth: Checker = function* ({ stalls }) {
  for (const stall of stalls) {
    const wrong = stall.probes.find(
      ({ isHealthy, sentMs }) => isHealthy && sentMs - lastCommitMs(stall, sentMs) > NOTICE_MS,
    );
    if (wrong) yield `while ${stall.name}, ${wrong.server} called the cluster healthy at ${seconds(wrong.sentMs)}`;
  }
};
