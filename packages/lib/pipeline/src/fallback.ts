import type { OutageRule, ServerResult } from '@tribune/replica';
import { chain } from './chain';
import type { Outcome } from './outcome';

/** Finds the answer that a client agent has itself, for a read that it has left to a server. */
export class Fallback {
  constructor(
    private readonly rule: OutageRule,
    private readonly find: (result: ServerResult) => Outcome<unknown>,
  ) {}

  /** Resolves with the answer that replaces this result of the server, or with undefined. Never rejects. */
  insteadOf(result: ServerResult): Promise<unknown> {
    return Promise.try(this.find, result).catch(() => undefined);
  }

  /** Returns the fallback of a handler that continues with the result of its read. */
  map<Result>(next: (result: Result) => unknown): Fallback {
    return new Fallback(this.rule, (result) =>
      chain(this.find(result), (found) => (found === undefined ? undefined : next(found as Result))),
    );
  }

  /** Calls `give` with an answer if an outage begins first. The returned function cancels that. */
  onOutage(give: (answer: unknown) => void): () => void {
    let stage: 'waiting' | 'looking' | 'over' = 'waiting';
    const found = (answer: unknown): void => {
      if (stage === 'over') return;
      stage = answer === undefined ? 'waiting' : 'over';
      if (answer !== undefined) give(answer);
    };
    const stop = this.rule.onSilence(() => {
      if (stage !== 'waiting') return;
      stage = 'looking';
      void this.insteadOf('silence').then(found);
    });
    return () => {
      stage = 'over';
      stop();
    };
  }
}
