/**
 * Decides when requests begin. It has no clock and no timers; `Fairness` drives it.
 *
 * The requests in progress may weigh {@link CAPACITY} together. Beyond that, each client may still fill an equal part of it, and
 * its further requests wait. Everything behind this queue serves in order or round-robin, so equal weights in progress give equal
 * rates of cost, and a client below its share finds little ahead of it. The machines of one token divide its share in the same way.
 */
import { costOfRequest, type Account, type Client, type Machine } from './account';
import { Accounts } from './accounts';

export const CAPACITY = 16_000;
/** One costly request must not fill its client's share. It is computed in time slices, between those of other requests. */
export const WEIGHT_MAX = CAPACITY / 4;
/** An account is light up to this load. */
const LIGHT_LOAD = 500;
/** A request stops counting after one to two periods: by then it waits for something else, such as a leader or a slow client. */
export const PERIOD_MS = 250;
/** A request that has waited this long is refused, if another client has been served meanwhile. */
export const WAIT_MS_MAX = 5_000;
/** All waiting requests may keep this much memory. */
export const HELD_BYTES_MAX = 32 << 20;
/** Requests that have ended need no turn before they weigh this much together. */
const ENDED_MAX = 1_000;
/** The expected cost moves this part of the way to each new measurement. */
const LEARNING_RATE = 1 / 4;

/** A request in progress. */
export interface Ticket {
  readonly account: Account;
  readonly weight: number;
  readonly period: number;
}

/** A request that has to wait. */
export interface Waiter {
  /** The size of its body, and the memory that it keeps while it waits. */
  readonly bytes: number;
  readonly heldBytes: number;
  /** The secret that the request has sent, if it waits at its address because the token is not known here. */
  readonly claimedToken?: string | undefined;
  /** Whether its client has left. */
  isAbandoned(): boolean;
  /** Is called once, with a ticket or with the reason why there is none. It must not call the queue. */
  settle(outcome: Ticket | 'refused' | 'abandoned'): void;
}

interface Place {
  readonly waiter: Waiter;
  readonly sinceMs: number;
  /** The number of requests that had begun when this one arrived. */
  readonly starts: number;
  next: Place | undefined;
}

/** The waiting requests of one account, oldest first. */
interface Line {
  first: Place;
  last: Place;
  length: number;
}

const weightOf = ({ expected }: Account, bytes: number): number =>
  Math.min(WEIGHT_MAX, costOfRequest(bytes) + Math.floor(expected));

/** Returns an equal part of the client's share, counting this machine among those that want one. */
const partOf = ({ client, load }: Machine, share: number): number =>
  share / (client.loadedMachines + (load === 0 ? 1 : 0));

export class FairQueue {
  /** The accounts with waiting requests, in the order of their next turn. */
  private readonly lines = new Map<Account, Line>();
  private readonly loaded = new Set<Account>();
  readonly accounts = new Accounts((account) => account.load > 0 || this.lines.has(account));
  private load = 0;
  private ended = 0;
  private loadedClients = 0;
  private heldBytes = 0;
  private period = 0;
  private periodEndMs = -Infinity;
  /** These tell whether anybody but a given client has begun a request since a given time. */
  private starts = 0;
  private lastClient: Client | undefined;
  private startsOfOthers = 0;

  get hasWaiters(): boolean {
    return this.lines.size > 0;
  }

  /** Whether {@link turn} should be called at the end of this turn of the event loop. */
  get needsTurn(): boolean {
    return this.ended >= ENDED_MAX || (this.ended > 0 && this.hasWaiters);
  }

  waitingOf(account: Account): number {
    return this.lines.get(account)?.length ?? 0;
  }

  /** Returns undefined if the request has to {@link wait}. */
  tryStart(account: Account, bytes: number): Ticket | undefined {
    const isBehindOthers = this.hasWaiters && this.lines.has(account);
    return !isBehindOthers && this.hasRoomFor(account, bytes) ? this.start(account, bytes) : undefined;
  }

  /** Counts a request that never waits, and takes nothing from anybody's share. */
  count(account: Account, bytes: number): void {
    account.spent += costOfRequest(bytes);
    account.requests++;
  }

  wait(account: Account, waiter: Waiter, nowMs: number): void {
    const line = this.append(account, { waiter, sinceMs: nowMs, starts: this.starts, next: undefined });
    // A client that is alone is not refused here. It meets the limits of what comes next.
    while (this.heldBytes > HELD_BYTES_MAX && line.length > 0)
      if (this.isContested(account, line.first)) this.takeFirst(account, line).settle('refused');
      else this.startFirst(account, line);
  }

  /** Moves the requests that wait at their address with this token to the token's own share. */
  recognize(token: string): void {
    const ofMachines = [...this.lines].filter(([{ client }]) => client.token === '');
    for (const [account, line] of ofMachines)
      for (let left = line.length; left > 0; left--) {
        const place = line.first;
        const isOwn = place.waiter.claimedToken === token;
        const next = isOwn ? this.accounts.of(token, account, account.verb, account.route) : account;
        this.takeFirst(account, line);
        this.append(next, { ...place, next: undefined });
      }
  }

  /** The request still counts until the next {@link turn}, which bounds the work of one turn of the event loop. */
  end({ account, weight, period }: Ticket): void {
    account.expected += (Math.min(account.unsettled, CAPACITY) - account.expected) * LEARNING_RATE;
    account.unsettled = 0;
    if (period === this.period) account.young -= weight;
    else if (period === this.period - 1) account.old -= weight;
    else return;
    account.ended += weight;
    this.ended += weight;
  }

  /** Starts and refuses waiting requests. While there are any, it must also be called at least once per {@link PERIOD_MS}. */
  turn(nowMs: number): void {
    const isNewPeriod = nowMs >= this.periodEndMs;
    if (isNewPeriod) [this.period, this.periodEndMs] = [this.period + 1, nowMs + PERIOD_MS];
    for (const account of this.loaded) this.release(account, isNewPeriod);
    this.ended = 0;
    this.accounts.fade(nowMs);
    if (!this.hasWaiters) return;
    this.startWaiters((account) => this.isBelowPart(account.machine));
    this.startWaiters(() => true);
    for (const [account, line] of this.lines)
      while (line.length > 0 && nowMs - line.first.sinceMs >= WAIT_MS_MAX && this.isContested(account, line.first))
        this.takeFirst(account, line).settle('refused');
  }

  /** A client may exceed its share a little, so that one of its routes or machines does not block the others. */
  private hasRoomFor(account: Account, bytes: number): boolean {
    if (this.load < CAPACITY) return true;
    const { client, machine } = account;
    const [share, weight] = [this.share, weightOf(account, bytes)];
    const part = partOf(machine, share);
    const isModest = account.load + weight <= LIGHT_LOAD || machine.load + weight <= part;
    return client.load < (isModest ? share + WEIGHT_MAX : share);
  }

  private get share(): number {
    return CAPACITY / Math.max(1, this.loadedClients);
  }

  private isBelowPart(machine: Machine): boolean {
    return machine.load < partOf(machine, this.share);
  }

  private start(account: Account, bytes: number): Ticket {
    const { client, machine } = account;
    const weight = weightOf(account, bytes);
    this.count(account, bytes);
    if (account.load === 0) this.loaded.add(account);
    if (client.load === 0) this.loadedClients++;
    if (machine.load === 0) client.loadedMachines++;
    account.young += weight;
    machine.load += weight;
    client.load += weight;
    this.load += weight;
    if (client !== this.lastClient) this.startsOfOthers = this.starts;
    this.lastClient = client;
    this.starts++;
    return { account, weight, period: this.period };
  }

  private release(account: Account, isNewPeriod: boolean): void {
    const { client, machine } = account;
    const weight = account.ended + (isNewPeriod ? account.old : 0);
    account.ended = 0;
    // Requests that hang without computing, as in an outage, are cheaper than expected.
    if (isNewPeriod && account.old > 0 && account.unsettled === 0) account.expected *= LEARNING_RATE;
    if (isNewPeriod) [account.old, account.young] = [account.young, 0];
    machine.load -= weight;
    client.load -= weight;
    this.load -= weight;
    if (weight > 0 && client.load === 0) this.loadedClients--;
    if (weight > 0 && machine.load === 0) client.loadedMachines--;
    if (account.load > 0) return;
    this.loaded.delete(account);
    this.accounts.refresh(account);
  }

  /** An account that has had its turn goes to the end of the map, where the iteration meets it again. */
  private startWaiters(isWanted: (account: Account) => boolean): void {
    for (const [account, line] of this.lines) {
      if (!isWanted(account) || !this.hasRoomFor(account, line.first.waiter.bytes)) continue;
      this.startFirst(account, line);
      if (this.lines.delete(account)) this.lines.set(account, line);
    }
  }

  private startFirst(account: Account, line: Line): void {
    const waiter = this.takeFirst(account, line);
    waiter.settle(waiter.isAbandoned() ? 'abandoned' : this.start(account, waiter.bytes));
  }

  private append(account: Account, place: Place): Line {
    let line = this.lines.get(account);
    if (line) line.last = line.last.next = place;
    else this.lines.set(account, (line = { first: place, last: place, length: 0 }));
    line.length++;
    this.heldBytes += place.waiter.heldBytes;
    return line;
  }

  private takeFirst(account: Account, line: Line): Waiter {
    const { waiter, next } = line.first;
    line.length--;
    this.heldBytes -= waiter.heldBytes;
    if (next) line.first = next;
    else this.lines.delete(account);
    return waiter;
  }

  /** Whether another client has been served meanwhile, or this machine has more than its part while others of its token are served. */
  private isContested({ client, machine }: Account, since: Place): boolean {
    if (client.loadedMachines > 1 && machine.load > partOf(machine, this.share) + WEIGHT_MAX) return true;
    return (client === this.lastClient ? this.startsOfOthers : this.starts) > since.starts;
  }
}
