import type { Authorizer, DecodedTerms, Grant, Lack } from '@tribune/acl';
import type { Sender, Topic } from '@tribune/protocol';

/** What the server has allowed a token on this agent: to be resolved here, or to read one topic here. */
export interface Permit extends Grant {
  /** False if the token itself has changed, not only its right to this topic. */
  readonly isTokenCurrent: boolean;
  /** Its reads count for a rate limit, so the agent has the rows only for an outage. */
  readonly isCounted: boolean;
  /** Keeps the permit until the returned function is called. `ended` is called before its rows disappear. */
  hold(ended: () => void): () => void;
}

/** A permit that was asked for on the feed. */
abstract class Lease implements Permit {
  stage: 'asked' | 'granted' | 'ended' = 'asked';
  /** Resolves when the stage is no longer `asked`. */
  readonly decided: Promise<void>;
  /** It is kept for this long without use. */
  keepMs = 0;
  /** It has not been used for this long. */
  idleMs = 0;
  isCounted = false;
  private readonly holders = new Set<() => void>();
  private decide = (): void => undefined;

  constructor(readonly id: number) {
    this.decided = new Promise((resolve) => (this.decide = resolve));
  }

  abstract readonly accessor: string;
  abstract readonly authorizer: Authorizer;
  abstract readonly hasTenants: boolean;
  abstract readonly isTokenCurrent: boolean;

  /** The question counts as a use, since cached responses ask nothing else. */
  get isCurrent(): boolean {
    this.idleMs = 0;
    return this.stage === 'granted' && this.isTokenCurrent;
  }

  hold(ended: () => void): () => void {
    this.holders.add(ended);
    return () => void this.holders.delete(ended);
  }

  /** Adds to the time without use. True if the lease is no longer needed. */
  age(passedMs: number): boolean {
    this.idleMs = this.holders.size > 0 ? 0 : this.idleMs + passedMs;
    return this.idleMs > this.keepMs;
  }

  settle(stage: 'granted' | 'ended'): void {
    this.stage = stage;
    this.decide();
    if (stage === 'ended') for (const ended of [...this.holders]) ended();
  }
}

export class TokenLease extends Lease {
  /** By topic key. */
  readonly topics = new Map<string, TopicLease>();
  granted: (DecodedTerms & { readonly text: string }) | undefined;

  constructor(
    id: number,
    readonly secret: string,
    readonly place: Sender,
    /** Whether a token with this expiry may be used now. */
    private readonly isUsable: (expiresMs: number) => boolean,
    readonly noteLacks: (lacks: readonly Lack[]) => void,
  ) {
    super(id);
  }

  get accessor(): string {
    return this.granted!.accessor;
  }

  get authorizer(): Authorizer {
    return this.granted!.authorizer;
  }

  get tenant(): Grant['tenant'] {
    return this.granted!.tenant;
  }

  get hasTenants(): boolean {
    return this.granted!.hasTenants;
  }

  get isTokenCurrent(): boolean {
    return this.stage === 'granted' && this.isUsable(this.granted!.expiresMs);
  }
}

export class TopicLease extends Lease {
  constructor(
    id: number,
    readonly token: TokenLease,
    readonly topic: Topic,
  ) {
    super(id);
  }

  get accessor(): string {
    return this.token.accessor;
  }

  get authorizer(): Authorizer {
    return this.token.authorizer;
  }

  get tenant(): Grant['tenant'] {
    return this.token.tenant;
  }

  get hasTenants(): boolean {
    return this.token.hasTenants;
  }

  get isTokenCurrent(): boolean {
    return this.token.isTokenCurrent;
  }

  noteLacks(lacks: readonly Lack[]): void {
    this.token.noteLacks(lacks);
  }
}

/**
 * Lets a token read, once, the rows that the agent has for another token. That is no use of the other lease, which would make the
 * servers report the other token as used.
 */
export class BorrowedPermit implements Permit {
  readonly accessor: string;
  readonly authorizer: Authorizer;
  readonly tenant: Grant['tenant'];
  readonly hasTenants: boolean;

  constructor(
    private readonly token: TokenLease,
    private readonly lender: TopicLease,
  ) {
    this.accessor = token.accessor;
    this.authorizer = token.authorizer;
    this.tenant = token.tenant;
    this.hasTenants = token.hasTenants;
  }

  get isCurrent(): boolean {
    return this.token.isCurrent && this.lender.stage === 'granted';
  }

  get isTokenCurrent(): boolean {
    return this.token.isTokenCurrent;
  }

  get isCounted(): boolean {
    return this.lender.isCounted;
  }

  hold(ended: () => void): () => void {
    return this.lender.hold(ended);
  }

  noteLacks(lacks: readonly Lack[]): void {
    this.token.noteLacks(lacks);
  }
}
