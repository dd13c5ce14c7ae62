/** Proves that the checkers work: each planted bug must be detected within a thousand seeds. */
import { RaftLog } from '../src/core/log';
import { Progress } from '../src/core/progress';
import { ReadIndexQueue } from '../src/core/read-index';
import { ReadRequests } from '../src/core/read-requests';
import { RaftState } from '../src/core/state';
import type { Configuration } from '../src/core/message';
import { Violation } from './simulation/checkers';
import { defaultProfile, type Profile, SimCluster } from './simulation/sim-cluster';
import type { ShellBugs } from './simulation/sim-server';

const SEEDS_MAX = 1000;

const harsh: Profile = { ...defaultProfile, crash: 0.02, partition: 0.02, loss: 0.1, membership: 0, steps: 800 };

/** @param first a seed that finds the bug soon: after a change of the core, others may */
function findWithin(bugs: ShellBugs, profile: Profile, first: number): Violation | undefined {
  for (let seed = first; seed < first + SEEDS_MAX; seed++) {
    try {
      new SimCluster(seed, profile, bugs).run();
    } catch (error) {
      // A failed assertion in the core counts as well: production stops there.
      return error as Violation;
    }
  }
  return undefined;
}

afterEach(() => jest.restoreAllMocks());

describe('a bug in the shell or the disk is detected', () => {
  const planted: readonly [string, ShellBugs, number][] = [
    ['the vote is not persisted', { forgetsVote: true }, 149],
    ['the term is not persisted', { forgetsTerm: true, forgetsVote: true }, 1],
    ['replaced entries reappear after a restart', { keepsReplacedSuffix: true }, 33],
    ['responses are sent before the write is durable', { acknowledgesBeforeSync: true }, 8],
    ['a write counts as durable when it begins', { reportsDurableEarly: true }, 1],
  ];
  it.each(planted)('%s', (_name, bugs, seed) => expect(findWithin(bugs, harsh, seed)).toBeInstanceOf(Error));
});

describe('a bug in the core is detected', () => {
  it('votes for candidates with an older log', () => {
    jest.spyOn(RaftLog.prototype, 'isUpToDate').mockReturnValue(true);
    expect(findWithin({}, harsh, 1)).toBeInstanceOf(Error);
  });

  it('appends without comparing the previous entry', () => {
    const original = RaftLog.prototype.has;
    jest.spyOn(RaftLog.prototype, 'has').mockImplementation(function (this: RaftLog, position) {
      return 'kind' in position ? original.call(this, position) : position.index <= this.lastIndex;
    });
    expect(findWithin({}, harsh, 17)).toBeInstanceOf(Error);
  });

  it('answers reads without asking a quorum', () => {
    const original = ReadIndexQueue.prototype.confirm;
    jest.spyOn(ReadIndexQueue.prototype, 'confirm').mockImplementation(function (this: ReadIndexQueue, from, token) {
      return original.call(this, from, token, () => true);
    });
    const parted: Profile = { ...harsh, servers: 5, crash: 0, loss: 0, transfer: 0.02, partition: 0.05, delayMax: 2 };
    expect(findWithin({}, parted, 110)).toBeInstanceOf(Error);
  });

  it('takes any answer of the leader for that to its last request', () => {
    const original = ReadRequests.prototype.answered;
    jest.spyOn(ReadRequests.prototype, 'answered').mockImplementation(function (this: ReadRequests) {
      return original.call(this, this['open']?.token ?? 0);
    });
    expect(findWithin({}, { ...defaultProfile, duplicate: 0.3 }, 1)).toBeInstanceOf(Error);
  });

  it('treats sent entries as acknowledged', () => {
    const original = Progress.prototype.sent;
    jest.spyOn(Progress.prototype, 'sent').mockImplementation(function (this: Progress, count, commitIndex) {
      original.call(this, count, commitIndex);
      this.matchIndex = this.nextIndex - 1;
    });
    expect(findWithin({}, harsh, 1)).toBeInstanceOf(Error);
  });

  it('asks only the new voters during a membership change', () => {
    jest.spyOn(RaftState.prototype, 'configuration', 'get').mockImplementation(function (
      this: RaftState,
    ): Configuration {
      return { ...this.history.latest.configuration, outgoing: [] };
    });
    const changing: Profile = { ...harsh, membership: 0.08, partition: 0.06, crash: 0.005, loss: 0.03 };
    expect(findWithin({}, changing, 66)).toBeInstanceOf(Error);
  });
});
