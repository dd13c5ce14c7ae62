import { withinMemory, type Clock, type Count } from '@tribune/platform';
import { ownChange, type ProposeResult, type StateApi } from '@tribune/protocol';
import type { Admission } from './admission/admission';
import { TOO_MANY } from './admission/checks';
import { Write, type Verdict } from './admission/write';
import { CommandLatency } from './command-latency';
import type { LeaderRouter } from './leader-router';
import type { ServerMetrics } from './metrics';

/** Limits for the writes that wait for a leader or for their result. Above them new ones are refused. */
const WRITES_MAX = 16_384;
const BYTES_MAX = withinMemory(64 << 20, 1 / 8);

const NO_LEADER: ProposeResult = { kind: 'noLeader' };

/** Takes writes to the admission of the leader, here or on another server. It waits for a leader, and limits and counts the writes. */
export class Proposer {
  private count = 0;
  private bytes = 0;
  /** Kept, as nearly all commands are applied. */
  private applied: Count | undefined;
  private readonly latency: CommandLatency;

  constructor(
    private readonly admission: Admission,
    private readonly router: LeaderRouter,
    private readonly clock: Clock,
    private readonly metrics: ServerMetrics,
  ) {
    this.latency = new CommandLatency(metrics.commandSeconds);
  }

  /** Commands that have no result yet. */
  get depth(): number {
    return this.count;
  }

  /** One promise and one closure per write, as the garbage collector copies everything that a waiting write references. */
  propose(write: Write): Promise<ProposeResult> {
    const size = write.bytes.length;
    if (this.count >= WRITES_MAX || (this.count > 0 && this.bytes + size > BYTES_MAX))
      return Promise.resolve(this.counted(TOO_MANY, write, 0));
    let resolve!: (result: ProposeResult | Promise<ProposeResult>) => void;
    const promise = new Promise<ProposeResult>((settle) => (resolve = settle));
    this.count++;
    this.bytes += size;
    this.admission.admit(write, (verdict, waitedMs) => {
      if (typeof verdict === 'string' || verdict instanceof Promise)
        return resolve(this.finish(write, verdict, waitedMs).finally(() => this.release(size)));
      this.release(size);
      resolve(this.counted(verdict, write, waitedMs));
    });
    return promise;
  }

  /** For the leader's own commands, which need no token. `message` tells the reader of the history why. */
  proposeOwn(command: Uint8Array, message = ''): Promise<ProposeResult> {
    return this.propose(new Write(command, { token: undefined, origin: ownChange('', message) }, 'leader'));
  }

  /** A write of the leader, or one that was forwarded, is never forwarded again. */
  private async finish(write: Write, first: Verdict | Promise<never>, waitedMs: number): Promise<ProposeResult> {
    const startedMs = this.clock.monotonicMs();
    // Consensus may be in the middle of a turn, which has ended after this wait.
    const verdict = await first;
    const mayWait = write.source === 'process' || write.source === 'client';
    const result = typeof verdict !== 'string' ? verdict : mayWait ? await this.followLeader(write) : undefined;
    return this.counted(result ?? NO_LEADER, write, waitedMs + this.clock.monotonicMs() - startedMs);
  }

  private followLeader(write: Write): Promise<ProposeResult | undefined> {
    const admitAgain = async (): Promise<ProposeResult | undefined> => {
      const verdict = await new Promise<Verdict>((resolve) => this.admission.admit(write, resolve));
      return verdict === 'forward' ? undefined : verdict;
    };
    const forward = async (leader: StateApi): Promise<ProposeResult | undefined> => {
      const answer = await leader.propose(write.bytes, write.by.token ?? '', write.by.origin);
      return answer.kind === 'noLeader' ? undefined : answer;
    };
    return this.router.route(admitAgain, forward, { repeatable: false });
  }

  private counted(result: ProposeResult, write: Write, waitedMs: number): ProposeResult {
    const { metrics } = this;
    if (result.kind !== 'applied') {
      metrics.proposals.of({ result: result.kind }).count++;
    } else {
      (this.applied ??= metrics.proposals.of({ result: 'applied' })).count++;
      metrics.proposeSeconds.observe(waitedMs / 1000);
      if (this.router.isLeader) this.latency.observe(write, waitedMs / 1000);
    }
    return result;
  }

  private release(size: number): void {
    this.count--;
    this.bytes -= size;
  }
}
