import { withinMemory, type Clock, type Count } from '@tribune/platform';
import { ownChange, type ProposeResult } from '@tribune/protocol';
import { appliedResult, forEarlierServers, type Command, type Outcome } from '@tribune/state-store';
import type { ProposeOutcome } from '../node/outcomes';
import { CommandLatency } from './command-latency';
import type { KeyRulesCheck } from './key-rules/key-rules';
import type { LeaderRouter } from './leader-router';
import type { ServerMetrics } from './metrics';
import type { RequestAccess } from './request-access';
import type { Requester, Stamps } from './stamps';

export interface ProposerOptions {
  /** Commands that wait for a leader or for their result; above it new ones are refused. */
  readonly proposalsMax: number;
  readonly bytesMax: number;
}

const proposerDefaults: ProposerOptions = {
  proposalsMax: 16_384,
  bytesMax: withinMemory(64 << 20, 1 / 8),
};

/** What proposing needs from consensus. */
export interface ProposeTarget {
  /** `answer` also receives the waiting time. */
  proposeWithCallback(command: Uint8Array, answer: (outcome: ProposeOutcome, waitedMs: number) => void): void;
}

const MEMORY_FULL =
  'the memory of the server is nearly full: delete something, or give all servers more memory and restart them';

/** Handles a command that this server does not accept itself. */
type Otherwise = (command: Uint8Array, by: Requester) => ProposeResult | Promise<ProposeResult>;

const NO_LEADER: ProposeResult = { kind: 'noLeader' };
const NOT_YET: ProposeResult = {
  kind: 'refused',
  reason: 'not possible before all servers have been upgraded to this version',
  retryable: false,
};
const noLeader: Otherwise = () => NO_LEADER;

/** Proposes commands, here or on the leader, and limits and counts them. */
export class Proposer {
  private count = 0;
  private bytes = 0;
  private closed = false;
  /** Kept, as nearly all commands are applied. */
  private applied: Count | undefined;
  private readonly latency: CommandLatency;

  constructor(
    private readonly node: ProposeTarget,
    private readonly router: LeaderRouter,
    private readonly ports: {
      readonly clock: Clock;
      readonly metrics: ServerMetrics;
      readonly access: RequestAccess;
      readonly stamps: Stamps;
      /** Whether this leader has applied everything that was committed before its term. */
      readonly isCurrent: () => boolean;
      /** Whether servers of earlier versions may apply the log, too. */
      readonly hasEarlierServers: () => boolean;
      /** Whether there may be servers that cannot read what this command stores. */
      readonly isTooNew?: (command: Uint8Array) => boolean;
      /** Whether there is no memory for what this command adds. */
      readonly isTooMuch: (command: Uint8Array) => boolean;
      /** What the rules for keys have against a command. */
      readonly keyRules?: Pick<KeyRulesCheck, 'refusalOf'>;
    },
    private readonly options: ProposerOptions = proposerDefaults,
  ) {
    this.latency = new CommandLatency(ports.metrics.commandSeconds);
  }

  /** Commands that have no result yet. */
  get depth(): number {
    return this.count;
  }

  /** Proposes nothing on this server any more; commands go to the next leader. */
  close(): void {
    this.closed = true;
  }

  /** Forwards to the leader. `decoded`: the command, if it is known. */
  propose(command: Uint8Array, by: Requester, decoded?: Command): Promise<ProposeResult> {
    const { isLeader } = this.router;
    const refusal = isLeader ? this.refusalOf(command, by, decoded) : undefined;
    if (refusal && this.ports.isCurrent()) return Promise.resolve(refusal);
    const take = () => this.take(command, by, isLeader && !refusal, this.followLeader);
    return isLeader && !refusal ? this.afterRules(command, by, decoded, take) : take();
  }

  /** For commands that another server forwarded: never forwards them again. */
  proposeHere(command: Uint8Array, by: Requester, decoded?: Command): Promise<ProposeResult> {
    // Only the leader's tables decide what the token may do.
    if (!this.router.isLeader) return Promise.resolve(NO_LEADER);
    const refusal = this.refusalOf(command, by, decoded);
    if (refusal) return Promise.resolve(this.ports.isCurrent() ? refusal : NO_LEADER);
    return this.afterRules(command, by, decoded, () => this.take(command, by, true, noLeader));
  }

  private afterRules(
    command: Uint8Array,
    by: Requester,
    decoded: Command | undefined,
    take: () => Promise<ProposeResult>,
  ): Promise<ProposeResult> {
    const refusal = this.ports.keyRules?.refusalOf(command, by, decoded);
    return refusal ? refusal.then((found) => found ?? take()) : take();
  }

  /** For the leader's own commands, which need no token. `message` tells the reader of the history why. */
  proposeOwn(command: Uint8Array, message = ''): Promise<ProposeResult> {
    return this.take(command, { token: undefined, origin: ownChange('', message) }, true, noLeader);
  }

  private refusalOf(command: Uint8Array, { token = '' }: Requester, decoded?: Command): ProposeResult | undefined {
    return this.ports.access.refusalOf(token, command, decoded);
  }

  /**
   * One promise per command, with callbacks inside: a promise in each layer took a fifth of the time of a write. One
   * closure, as the garbage collector copies everything that a waiting command references.
   */
  private take(given: Uint8Array, by: Requester, isLocal: boolean, otherwise: Otherwise): Promise<ProposeResult> {
    const isMixed = this.ports.hasEarlierServers();
    const command = isMixed ? forEarlierServers(given) : given;
    if (!command || this.ports.isTooNew?.(command)) return Promise.resolve(NOT_YET);
    const reason = this.overload(command);
    if (reason !== undefined) {
      this.ports.metrics.proposals.of({ result: 'refused' }).count++;
      return Promise.resolve({ kind: 'refused', reason, retryable: true });
    }
    this.count++;
    this.bytes += command.length;
    if (this.closed || !isLocal) return this.finish(command, by, 0, otherwise);
    let resolve!: (result: ProposeResult | Promise<ProposeResult>) => void;
    const promise = new Promise<ProposeResult>((settle) => (resolve = settle));
    this.node.proposeWithCallback(this.stamped(command, by, isMixed), (outcome, waitedMs) => {
      const result = this.resultOf(outcome, by);
      resolve(result ? this.settled(command, waitedMs, result) : this.finish(command, by, waitedMs, otherwise));
    });
    return promise;
  }

  /** The entry for the log. Servers of earlier versions would stop at a stamp. */
  private stamped(command: Uint8Array, by: Requester, isMixed: boolean): Uint8Array {
    return isMixed ? command : this.ports.stamps.add(command, by);
  }

  private overload(command: Uint8Array): string | undefined {
    const { proposalsMax, bytesMax } = this.options;
    if (this.count >= proposalsMax || this.bytes + command.length > bytesMax) return 'too many pending writes';
    return this.ports.isTooMuch(command) ? MEMORY_FULL : undefined;
  }

  /** `waitedMs`: the waiting time until now. */
  private async finish(
    command: Uint8Array,
    by: Requester,
    waitedMs: number,
    otherwise: Otherwise,
  ): Promise<ProposeResult> {
    const { clock } = this.ports;
    const startedMs = clock.monotonicMs();
    try {
      // Consensus may be in the middle of a turn: wait until it ends.
      await undefined;
      const result = await otherwise(command, by);
      return this.settled(command, waitedMs + clock.monotonicMs() - startedMs, result);
    } catch (error) {
      this.release(command);
      throw error;
    }
  }

  private readonly followLeader: Otherwise = async (command, by) => {
    const result = await this.router.route(
      () => this.here(command, by),
      async (leader) => certain(await leader.propose(command, by.token ?? '', by.origin)),
      { repeatable: false },
    );
    return result ?? NO_LEADER;
  };

  private async here(command: Uint8Array, by: Requester): Promise<ProposeResult | undefined> {
    if (this.closed) return undefined;
    const refusal = this.refusalOf(command, by);
    if (refusal) return this.ports.isCurrent() ? refusal : undefined;
    const broken = await this.ports.keyRules?.refusalOf(command, by);
    if (broken) return broken;
    const entry = this.stamped(command, by, this.ports.hasEarlierServers());
    return this.resultOf(await new Promise((resolve) => this.node.proposeWithCallback(entry, resolve)), by);
  }

  private resultOf(outcome: ProposeOutcome, { token = '' }: Requester): ProposeResult | undefined {
    switch (outcome.kind) {
      case 'applied':
        return appliedResult(outcome.index, this.ports.access.visible(token, outcome.result as Outcome));
      case 'notLeader':
        return undefined;
      case 'refused':
        return outcome.retryable && (this.closed || this.router.isTransferring) ? undefined : outcome;
      case 'unknown':
        return outcome;
    }
  }

  private settled(command: Uint8Array, waitedMs: number, result: ProposeResult): ProposeResult {
    const { metrics } = this.ports;
    this.release(command);
    if (result.kind !== 'applied') {
      metrics.proposals.of({ result: result.kind }).count++;
    } else {
      (this.applied ??= metrics.proposals.of({ result: 'applied' })).count++;
      metrics.proposeSeconds.observe(waitedMs / 1000);
      if (this.router.isLeader) this.latency.observe(command, waitedMs / 1000);
    }
    return result;
  }

  private release(command: Uint8Array): void {
    this.count--;
    this.bytes -= command.length;
  }
}

const certain = (result: ProposeResult): ProposeResult | undefined => (result.kind === 'noLeader' ? undefined : result);
