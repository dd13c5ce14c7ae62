import { sleep, type Clock, type Random } from '@tribune/platform';

/** Average interval between attempts without a leader. Milliseconds. */
const RETRY_MS = 60;

/** Repeats requests during an election, for up to `leaderHoldMs`. */
export class LeaderHold {
  constructor(
    private readonly clock: Clock,
    private readonly random: Random,
    private readonly options: { readonly leaderHoldMs: number },
  ) {}

  /**
   * The result of `ask`; it is `noLeader` only after the time limit. Only `noLeader` is retried: it means that the request was not
   * executed. After any other error a write could be applied twice. `first` is the result of an attempt that has already begun.
   */
  async answer<A extends { readonly kind: string }>(ask: () => A | Promise<A>, first = ask()): Promise<A> {
    // The first attempt may itself have waited for a leader, so its time counts.
    const deadlineMs = this.clock.monotonicMs() + this.options.leaderHoldMs;
    let answer = await first;
    while (answer.kind === 'noLeader' && this.clock.monotonicMs() < deadlineMs) {
      await sleep(this.clock, RETRY_MS * (0.5 + this.random.next()));
      answer = await ask();
    }
    return answer;
  }
}
