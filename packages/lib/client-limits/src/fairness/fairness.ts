import type { Clock, FastCounter, Logger, Metrics } from '@tribune/platform';
import { verifiedToken, type TokenDirectory } from '../identity';
import { REQUEST_COST, type Account, type Client, type Origin } from './account';
import { FairQueue, PERIOD_MS, type Ticket, type Waiter } from './fair-queue';
import { ranking, type CostRow } from './ranking';

export const COST_METRICS = {
  cost: 'tribune_client_cost_ratio',
  requestsPerSecond: 'tribune_client_requests_per_second',
  waiting: 'tribune_client_waiting_requests',
} as const;

/** In the labels of these metrics, this stands for all that have no row of their own. */
export const OTHERS = '(others)';

export interface FairnessCollaborators {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

/** Work for a client that has no turn in the queue, such as an update of its stream. */
export interface Work {
  /** The secret, or '' without a token. */
  readonly token: string;
  readonly origin: Origin;
  /** These name the kind of work in reports. */
  readonly verb: string;
  readonly route: string;
  /** The token's public name, for a process that cannot look it up. */
  readonly accessor?: string | undefined;
  /** @default 1 */
  readonly requests?: number;
  /** CPU time that was measured, and bytes that were sent. @default 0 */
  readonly ms?: number;
  readonly bytes?: number;
}

type WaitingRequest = Pick<Waiter, 'bytes' | 'heldBytes' | 'isAbandoned'>;

export type Charge = (work: Work) => void;

/** A process without an API only reports costs, and has no names for tokens. */
const NO_DIRECTORY: TokenDirectory = { knows: () => true, accessorOf: () => '' };

/** At most this many unknown tokens are looked up at a time, so that invented ones do not flood the servers. */
const LOOKUPS_MAX = 16;

/** The log names a client whose requests are refused at most this often. */
const REPORT_MS = 10_000;

const ofProcesses = new WeakMap<Metrics, Fairness>();

/** Returns the queue of the process that has these metrics. All its interfaces share one, as they share its event loop. */
export function fairnessOf(collaborators: FairnessCollaborators): Fairness {
  const fairness = ofProcesses.get(collaborators.metrics) ?? new Fairness(collaborators);
  ofProcesses.set(collaborators.metrics, fairness);
  return fairness;
}

/** Shares a busy process among its clients by cost, and reports the costliest. It runs a {@link FairQueue} on the event loop. */
export class Fairness {
  private readonly queue = new FairQueue();
  private readonly delayed: FastCounter;
  private readonly shed: FastCounter;
  private isScheduled = false;
  private hasTimer = false;
  private reportedMs = -Infinity;
  private tokens = NO_DIRECTORY;
  private readonly lookups = new Set<string>();

  constructor(private readonly collaborators: FairnessCollaborators) {
    const { metrics } = collaborators;
    this.delayed = metrics.fastCounter('tribune_client_delayed_total', 'Requests that waited for their share');
    this.shed = metrics.fastCounter('tribune_client_shed_total', 'Requests refused after waiting for their share');
    this.export('cost', 'Recent cost of the costliest clients, in seconds of estimated CPU time per second');
    this.export('requestsPerSecond', 'Recent request rate of the costliest clients');
    this.export('waiting', 'Requests of the costliest clients that wait for their share');
  }

  verifyTokensWith(tokens: TokenDirectory): void {
    this.tokens = tokens;
  }

  /** An unknown token is charged to the machine that has sent it. */
  accountOf(token: string, origin: Origin, verb: string, route: string): Account {
    return this.queue.accounts.of(verifiedToken(token, this.tokens), origin, verb, route);
  }

  /** Counts a request that goes first. */
  count(account: Account, bytes: number): void {
    this.queue.accounts.fade(this.collaborators.clock.monotonicMs());
    this.queue.count(account, bytes);
  }

  /** Counts work for the reports of the costliest clients. It takes nothing from anybody's share. */
  readonly charge: Charge = ({ token, origin, verb, route, accessor, requests = 1, ms = 0, bytes = 0 }) => {
    const { accounts } = this.queue;
    // Otherwise the next report would let this cost fade for all the time since the last one.
    accounts.fade(this.collaborators.clock.monotonicMs());
    const account = accessor ? accounts.of(token, origin, verb, route) : this.accountOf(token, origin, verb, route);
    if (accessor) account.client.accessor = accessor;
    account.requests += requests;
    account.spent += requests * REQUEST_COST;
    account.spendMs(ms);
    account.spendResponseBytes(bytes);
    accounts.refresh(account);
  };

  /** Returns undefined if the request has to {@link wait}. A ticket must be passed to {@link end}. */
  tryStart(account: Account, bytes: number): Ticket | undefined {
    return this.queue.tryStart(account, bytes);
  }

  /** Resolves with undefined if the request is refused, or its client has left. The ticket can be of another account, once the token is known. */
  wait(account: Account, token: string, request: WaitingRequest): Promise<Ticket | undefined> {
    this.delayed.count++;
    const claimedToken = account.client.token === '' && token !== '' ? token : undefined;
    return new Promise((resolve) => {
      const settle: Waiter['settle'] = (outcome) => {
        if (outcome === 'refused') this.report(account);
        resolve(typeof outcome === 'string' ? undefined : outcome);
      };
      const { bytes, heldBytes, isAbandoned } = request;
      const waiter = { bytes, heldBytes, claimedToken, isAbandoned, settle };
      this.queue.wait(account, waiter, this.collaborators.clock.monotonicMs());
      if (claimedToken !== undefined) this.lookUp(claimedToken);
      this.schedule();
    });
  }

  end(ticket: Ticket): void {
    this.queue.end(ticket);
    if (this.queue.needsTurn) this.schedule();
  }

  /** A client agent passes most tokens on unchecked. It asks about one when that decides who waits. */
  private lookUp(token: string): void {
    const { lookups, tokens } = this;
    if (lookups.size >= LOOKUPS_MAX || lookups.has(token)) return;
    const name = tokens.accessorOf(token);
    if (typeof name === 'string') return;
    lookups.add(token);
    void name.then(() => {
      lookups.delete(token);
      if (!tokens.knows(token)) return;
      this.queue.recognize(token);
      this.schedule();
    });
  }

  private schedule(): void {
    if (this.isScheduled) return;
    this.isScheduled = true;
    setImmediate(this.turn);
  }

  private readonly turn = (): void => {
    const { clock } = this.collaborators;
    this.isScheduled = false;
    this.queue.turn(clock.monotonicMs());
    if (!this.queue.hasWaiters || this.hasTimer) return;
    this.hasTimer = true;
    clock.setTimer(PERIOD_MS / 2, () => {
      this.hasTimer = false;
      this.schedule();
    });
  };

  private report(account: Account): void {
    const { clock, logger } = this.collaborators;
    this.shed.count++;
    if (clock.monotonicMs() - this.reportedMs < REPORT_MS) return;
    this.reportedMs = clock.monotonicMs();
    logger.warn('refusing requests of a client that uses more than its share', {
      accessor: this.nameOf(account.client),
      client: account.machine.name,
      route: `${account.verb} ${account.route}`,
    });
  }

  private export(field: keyof typeof COST_METRICS, help: string): void {
    const { metrics, clock } = this.collaborators;
    const { queue } = this;
    const labelsOf = ({ client, machine = OTHERS, route = OTHERS }: CostRow) => ({
      token: client ? this.nameOf(client) : OTHERS,
      client: machine,
      route,
    });
    const gauge = metrics.gauge(COST_METRICS[field], help, ['token', 'client', 'route']);
    const collect = (): void => {
      gauge.reset();
      queue.accounts.fade(clock.monotonicMs());
      // Rows can have the same labels, such as those of tokens without a name.
      for (const row of ranking(queue.accounts.values(), (one) => queue.waitingOf(one)))
        gauge.inc(labelsOf(row), row[field]);
    };
    Object.assign(gauge, { collect });
  }

  /** A client agent has to ask a server, so it knows the name from the next time on. */
  private nameOf(client: Client): string {
    if (client.accessor !== undefined || client.token === '') return client.accessor ?? '';
    const name = this.tokens.accessorOf(client.token);
    const keep = (accessor: string): void => void (client.accessor = accessor || undefined);
    if (typeof name === 'string') keep(name);
    else void name.then(keep);
    return client.accessor ?? '';
  }
}
