import { type Clock, type Logger, type Random, type Security } from '@tribune/platform';
import { connectState, pingSlackFor, type StateApi, type StateClient } from '@tribune/protocol';
import type { NodeEvent, NodeStatus } from '../node/outcomes';

/** What routing needs from consensus. */
export interface LeaderSource {
  readonly leaderId: string | undefined;
  status(): NodeStatus;
  on(listener: (event: NodeEvent) => void): () => void;
}

export interface LeaderRouterCollaborators {
  readonly source: LeaderSource;
  /** The current address of a server: gossip is more current than an old configuration. */
  readonly addressOf: (id: string) => string | undefined;
  /** In a large datacenter, a leader can pause for longer before its connection counts as broken. */
  readonly agentCount: () => number;
  /** The election timeout is this many times the usual one, and the timeout of pings to the leader grows with it. */
  readonly electionFactor: () => number;
  readonly security: Security;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/** Consul's `rpc_hold_timeout`: how long a request waits for a leader to appear. */
const RPC_HOLD_MS = 7_000;
/** Between attempts while no change of leader is reported. */
const RETRY_MS = 50;

/** `undefined`: not executed, as there is no leader. */
type Attempt<T> = Promise<T | undefined> | T | undefined;

/** Runs requests on the leader, here or on another server, and waits while there is none. */
export class LeaderRouter {
  private link: { readonly address: string; readonly client: StateClient } | undefined;
  private readonly unfollow: () => void;
  private readonly waiting = new Set<() => void>();
  private readonly followers = new Set<() => void>();
  private stopped = false;
  private leads = false;
  private activeTransfers = 0;

  constructor(
    private readonly collaborators: LeaderRouterCollaborators,
    private readonly holdMs = RPC_HOLD_MS,
  ) {
    this.unfollow = collaborators.source.on(({ kind }) => {
      if (kind === 'roleChanged' || kind === 'leaderChanged') this.onChange();
    });
  }

  get isLeader(): boolean {
    return this.leads;
  }

  /** The address to which the last request was routed, unless this server leads. */
  get routedAddress(): string | undefined {
    return this.link?.address;
  }

  /** While leadership is being transferred, commands are refused here and accepted by the next leader. */
  get isTransferring(): boolean {
    return this.activeTransfers > 0;
  }

  async duringTransfer<T>(transfer: () => Promise<T>): Promise<T> {
    this.activeTransfers++;
    try {
      return await transfer();
    } finally {
      this.activeTransfers--;
    }
  }

  /** Commands that were sent to the leader and have no result yet. */
  get depth(): number {
    return this.link?.client.depth ?? 0;
  }

  /**
   * Runs `local` when this server leads, `remote` when another does. `repeatable` requests are sent again when the leader changes
   * before the answer arrives. Undefined when no leader completed it within the hold time.
   */
  async route<T>(
    local: () => Attempt<T>,
    remote: (leader: StateApi) => Attempt<T>,
    { repeatable }: { readonly repeatable: boolean },
  ): Promise<T | undefined> {
    const { clock } = this.collaborators;
    const deadlineMs = clock.monotonicMs() + this.holdMs;
    for (;;) {
      const attempt = this.attempt(local, remote);
      const result = await (repeatable ? this.untilChange(Promise.resolve(attempt)) : attempt);
      if (result !== undefined) return result;
      const leftMs = deadlineMs - clock.monotonicMs();
      if (leftMs <= 0 || this.stopped) return undefined;
      await this.change(Math.min(RETRY_MS, leftMs));
    }
  }

  /** Calls the function after each change of the leader or of this server's role, until the returned one is called. */
  follow(changed: () => void): () => void {
    this.followers.add(changed);
    return () => void this.followers.delete(changed);
  }

  /** The next known leader, which can be this server; undefined if there is none in time. */
  async nextLeader(timeoutMs: number): Promise<string | undefined> {
    const { clock, source } = this.collaborators;
    const deadlineMs = clock.monotonicMs() + timeoutMs;
    for (;;) {
      const { leaderId } = source.status();
      const leftMs = deadlineMs - clock.monotonicMs();
      if (leaderId !== undefined || leftMs <= 0 || this.stopped) return leaderId;
      await this.change(leftMs);
    }
  }

  stop(): void {
    this.stopped = true;
    this.leads = false;
    this.unfollow();
    this.dropLink();
    this.wakeAll();
  }

  private attempt<T>(local: () => Attempt<T>, remote: (leader: StateApi) => Attempt<T>): Attempt<T> {
    if (this.leads) return local();
    const leader = this.leader();
    return leader && remote(leader);
  }

  private leader(): StateApi | undefined {
    const { source, addressOf, agentCount, electionFactor, security, clock, random, logger } = this.collaborators;
    const { leaderId } = source;
    if (this.stopped || leaderId === undefined) return undefined;
    const address = addressOf(leaderId) ?? source.status().leaderAddress;
    if (address === undefined) return undefined;
    if (this.link?.address !== address) {
      this.dropLink();
      // No hold time on this connection: failures return at once, and the router looks for the leader again.
      const ports = { security, clock, random, logger };
      const patience = { agentCount, pingSlackMs: pingSlackFor(electionFactor()) };
      const client = connectState({ servers: () => [address], holdMs: 0, forwarded: true, ...patience, ...ports });
      this.link = { address, client };
    }
    return this.link.client;
  }

  private onChange(): void {
    this.leads = this.collaborators.source.status().role === 'leader';
    if (this.leads) this.dropLink();
    this.wakeAll();
    for (const changed of this.followers) changed();
  }

  private wakeAll(): void {
    for (const wake of [...this.waiting]) wake();
  }

  /** The answer, or undefined when the leader changes first. */
  private untilChange<T>(attempt: Promise<T | undefined>): Promise<T | undefined> {
    return new Promise((resolve, reject) => {
      const giveUp = (): void => resolve(undefined);
      this.waiting.add(giveUp);
      attempt.then(resolve, reject).finally(() => this.waiting.delete(giveUp));
    });
  }

  private change(timeoutMs: number): Promise<void> {
    return new Promise((resolve) => {
      const done = (): void => {
        timer.cancel();
        this.waiting.delete(done);
        resolve();
      };
      const timer = this.collaborators.clock.setTimer(timeoutMs, done);
      this.waiting.add(done);
    });
  }

  private dropLink(): void {
    this.link?.client.close();
    this.link = undefined;
  }
}
