import type { Clock, FastCounter, Logger, Metrics } from '@tribune/platform';
import { REQUEST_COST, type Account, type Client, type Origin } from './account';
import { machineOf } from './accounts';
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

export type Charge = (work: Work) => void;

/** Returns the public name of a token, or '' if it is not known. It never throws. */
type AccessorOf = (token: string) => string | Promise<string>;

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
  private accessorOf: AccessorOf = () => '';

  constructor(private readonly collaborators: FairnessCollaborators) {
    const { metrics } = collaborators;
    this.delayed = metrics.fastCounter('tribune_client_delayed_total', 'Requests that waited for their share');
    this.shed = metrics.fastCounter('tribune_client_shed_total', 'Requests refused after waiting for their share');
    this.export('cost', 'Recent cost of the costliest clients, in seconds of estimated CPU time per second');
    this.export('requestsPerSecond', 'Recent request rate of the costliest clients');
    this.export('waiting', 'Requests of the costliest clients that wait for their share');
  }

  nameTokensWith(accessorOf: AccessorOf): void {
    this.accessorOf = accessorOf;
  }

  accountOf(token: string, origin: Origin, verb: string, route: string): Account {
    return this.queue.accounts.of(token, origin, verb, route);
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
    const account = accounts.of(token, origin, verb, route);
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

  /** Resolves with undefined if the request is refused, or its client has left. */
  wait(account: Account, request: Omit<Waiter, 'settle'>): Promise<Ticket | undefined> {
    this.delayed.count++;
    return new Promise((resolve) => {
      const settle: Waiter['settle'] = (outcome) => {
        if (outcome === 'refused') this.report(account);
        resolve(typeof outcome === 'string' ? undefined : outcome);
      };
      const { bytes, heldBytes, isAbandoned } = request;
      this.queue.wait(account, { bytes, heldBytes, isAbandoned, settle }, this.collaborators.clock.monotonicMs());
      this.schedule();
    });
  }

  end(ticket: Ticket): void {
    this.queue.end(ticket);
    if (this.queue.needsTurn) this.schedule();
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
      client: machineOf(account),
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
    const name = this.accessorOf(client.token);
    const keep = (accessor: string): void => void (client.accessor = accessor || undefined);
    if (typeof name === 'string') keep(name);
    else void name.then(keep);
    return client.accessor ?? '';
  }
}
