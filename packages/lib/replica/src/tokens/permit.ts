import type { Authorizer, DecodedTerms, Grant, Lack } from '@tribune/acl';
import type { Sender, Topic } from '@tribune/protocol';

/** Lets a token be resolved on this agent, or read one topic here. */
export interface Permit extends Grant {
  /** The permissions of the token, as the server has sent them. */
  readonly decoded: DecodedTerms;
  /** False if the token itself has changed, not only the agent's right to this topic. */
  readonly isTokenCurrent: boolean;
  /** Its reads count for a rate limit, so the agent has the rows only for an outage. */
  readonly isCounted: boolean;
  /** Keeps the permit until the returned function is called. `ended` is called before its rows disappear. */
  hold(ended: () => void): () => void;
}

/** A token or a topic that was asked for on the feed. */
abstract class Lease {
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

  use(keepMs: number): void {
    this.idleMs = 0;
    this.keepMs = Math.max(this.keepMs, keepMs);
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
  /** The topics that the server sends because this token may read all their rows. */
  readonly sponsored = new Set<TopicLease>();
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

  get isCurrent(): boolean {
    return this.stage === 'granted' && this.isUsable(this.granted!.expiresMs);
  }
}

/** A topic remembers this many of its readers. */
const READERS_MAX = 32;

export class TopicLease extends Lease {
  /** One of these takes over when the sponsor goes. */
  readonly readers = new Set<TokenLease>();
  /** For a token, the version of the rows that was last checked, and whether the token may read all of them. */
  readonly checked = new WeakMap<TokenLease, { readonly version: number; readonly isWhole: boolean }>();

  constructor(
    id: number,
    public sponsor: TokenLease,
    readonly topic: Topic,
  ) {
    super(id);
  }

  /** A reader that is kept as long as the topic is forgotten last, because the others can all be gone when it is needed. */
  addReader(token: TokenLease): void {
    const { readers } = this;
    if (readers.add(token).size <= READERS_MAX) return;
    const brief = readers.values().find(({ stage, keepMs }) => stage === 'ended' || keepMs < this.keepMs);
    readers.delete(brief ?? readers.values().next().value!);
  }
}

/** The permit of a granted token, alone or for a topic. */
export class LeasedPermit implements Permit {
  readonly decoded: DecodedTerms;
  readonly accessor: string;
  readonly authorizer: Authorizer;
  readonly tenant: Grant['tenant'];
  readonly hasTenants: boolean;

  constructor(
    private readonly token: TokenLease,
    private readonly topic?: TopicLease,
  ) {
    const terms = (this.decoded = token.granted!);
    this.accessor = terms.accessor;
    this.authorizer = terms.authorizer;
    this.tenant = terms.tenant;
    this.hasTenants = terms.hasTenants;
  }

  /** The question counts as a use, since cached responses ask nothing else. */
  get isCurrent(): boolean {
    const { token, topic = token } = this;
    token.idleMs = topic.idleMs = 0;
    return topic.stage === 'granted' && token.isCurrent;
  }

  get isTokenCurrent(): boolean {
    return this.token.isCurrent;
  }

  get isCounted(): boolean {
    return this.topic?.isCounted === true;
  }

  hold(ended: () => void): () => void {
    const end = (): void => {
      release();
      ended();
    };
    const releases = [this.token.hold(end), this.topic?.hold(end)];
    const release = (): void => releases.forEach((one) => one?.());
    return release;
  }

  noteLacks(lacks: readonly Lack[]): void {
    this.token.noteLacks(lacks);
  }
}
