import { declareSize, type Clock } from '@tribune/platform';
import type { TokenTopics } from '../tokens/token-topics';
import type { StoredEntries } from './stored-entries';

/** A token that is in use is confirmed more often than this, and a server reports its change unasked. */
const IDLE_MS = 15_000;
/** Each unused token is checked this often. With very many tokens, a deleted one is forgotten later. */
const ROUND_MS = 30_000;
const STEP_TOKENS_MAX = declareSize({ name: 'replica.reviewedTokensPerStep', default: 256, min: 4 });

/** Asks a server about the stored tokens that are not in use, and forgets those that were deleted or changed. */
export class TokenReview {
  private waiting: string[] = [];
  /** The keys of this round's tokens, by the ids of their requests. */
  private readonly asked = new Map<number, string>();
  private roundEndsMs = -Infinity;

  constructor(
    private readonly entries: StoredEntries,
    private readonly permits: Pick<TokenTopics, 'areServed' | 'review'>,
    private readonly clock: Clock,
  ) {}

  /** Sends the next requests. It is called every few seconds. */
  step(): void {
    if (!this.permits.areServed) return;
    if (this.waiting.length === 0 && this.clock.monotonicMs() >= this.roundEndsMs) this.beginRound();
    for (const key of this.waiting.splice(0, STEP_TOKENS_MAX.limit(this.waiting.length))) {
      const hashes = this.entries.hashesOf(key);
      if (hashes) this.asked.set(this.permits.review(hashes), key);
    }
  }

  /** The server has refused the request with this id, which can be of any kind. */
  refused(id: number): void {
    const key = this.asked.get(id);
    if (key !== undefined) this.entries.delete(key);
  }

  private beginRound(): void {
    this.roundEndsMs = this.clock.monotonicMs() + ROUND_MS;
    this.asked.clear();
    this.waiting = this.entries.tokensBefore(this.clock.wallMs() - IDLE_MS);
  }
}
