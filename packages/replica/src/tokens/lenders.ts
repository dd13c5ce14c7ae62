import { canReadTopicName } from '@tribune/acl';
import { declareSize, type Clock } from '@tribune/platform';
import type { Topic } from '@tribune/protocol';
import { topicKey } from '@tribune/state-store';
import { KEEP_MS } from './keep-times';
import { BorrowedPermit, type TokenLease, type TopicLease } from './permit';

/** When this many tokens rely on one lease, the next one subscribes itself, and becomes the lender. */
const CLAIMS_MAX = declareSize({ name: 'replica.topicClaims', default: 64, min: 1 });

/** The lender has the same tenant as the borrower, so the reads of both count for the same rate limits. */
const keyOf = ({ tenant }: TokenLease, topic: Topic): string =>
  `${tenant?.partition}/${tenant?.namespace} ${topicKey(topic)}`;

/** A borrower keeps a topic only while the lender's token is in use anyway. The servers would otherwise report an unused token as used. */
const isKeptByBorrowers = ({ token }: TopicLease): boolean => token.idleMs <= KEEP_MS.value / 4;

/** Holds one granted lease for each topic and tenant, whose rows other tokens can read without a subscription. */
export class Lenders {
  private readonly leases = new Map<string, TopicLease>();

  constructor(private readonly feed: { readonly clock: Clock; isStored?(topic: Topic): boolean }) {}

  add(lease: TopicLease): void {
    this.leases.set(keyOf(lease.token, lease.topic), lease);
  }

  delete(lease: TopicLease): void {
    const key = lease.token.granted && keyOf(lease.token, lease.topic);
    if (key && this.leases.get(key) === lease) this.leases.delete(key);
  }

  /** Returns the lease from which this token may borrow the topic. */
  find(token: TokenLease, topic: Topic): TopicLease | undefined {
    const lender = token.granted && topic.kind !== 'entries' ? this.leases.get(keyOf(token, topic)) : undefined;
    return lender && canReadTopicName(token.authorizer, topic) ? lender : undefined;
  }

  /** Returns whether the token can rely on the lender to keep the rows for `keepMs`, as a lease of its own would. */
  claim(token: TokenLease, lender: TopicLease, keepMs: number): boolean {
    const { claims, topic } = lender;
    if (!isKeptByBorrowers(lender) || lender.keepMs < keepMs || !this.feed.isStored?.(topic)) return false;
    if (!claims.has(token) && CLAIMS_MAX.isReachedBy(claims.size)) return false;
    claims.set(token, Math.max(claims.get(token) ?? 0, this.feed.clock.monotonicMs() + keepMs));
    return true;
  }

  lend(token: TokenLease, lender: TopicLease, keepMs: number): BorrowedPermit {
    token.keepMs = Math.max(token.keepMs, keepMs);
    if (isKeptByBorrowers(lender)) lender.idleMs = 0;
    return new BorrowedPermit(token, lender);
  }
}
