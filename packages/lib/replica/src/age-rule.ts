import { forbidden } from '@tribune/acl';

/** How long a client agent relies on what no server confirms any more. It holds for the replica and for stored entries alike. */
export class AgeRule {
  /**
   * @param answerMs `stored_answers.max_age`
   * @param tokenMs `acl.token_ttl` if `down_policy` is `deny`
   */
  constructor(
    private readonly answerMs = Infinity,
    private readonly tokenMs = Infinity,
  ) {}

  /** Returns how much longer an answer may be given to a token, given the ages of both. */
  remainingMs(answerAgeMs: number, tokenAgeMs = answerAgeMs): number {
    return Math.min(this.answerMs - Math.max(answerAgeMs, tokenAgeMs), this.tokenMs - tokenAgeMs);
  }

  trustsToken(ageMs: number): boolean {
    return ageMs <= this.tokenMs;
  }

  requireToken(ageMs: number): void {
    if (!this.trustsToken(ageMs)) throw forbidden('no server can confirm the token, and down_policy is deny');
  }
}
