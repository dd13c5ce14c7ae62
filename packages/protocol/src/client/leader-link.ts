import type { Clock, Timer } from '@tribune/platform';

/** The part of a client that the link manages. */
export interface Closable {
  /** Resolves when the server has responded. */
  status(): unknown;
  close(): void;
}

export interface LeaderLinkPorts<Client> {
  /**
   * Asks the agent's own server to report its leader until the returned function is called. The address is '' if there is no
   * leader, or none that is worth a connection. After `ended`, there are no more reports.
   */
  readonly watchLeader: (changed: (address: string) => void, ended: () => void) => () => void;
  readonly connect: (address: string) => Client;
  readonly clock: Clock;
}

interface Connection<Client> {
  readonly client: Client;
  isReady: boolean;
  /** These requests have no result yet. */
  pending: number;
}

/** A period with this many requests is busy. */
const PERIOD_MS = 1_000;
const BUSY_REQUESTS = 2;
/** The link opens after this many busy periods, so the registrations at an agent's start do not open it. */
const OPENS_AFTER = 3;
/** It closes after this many periods in a row that were not busy. */
const CLOSES_AFTER = 10;

/**
 * A second connection, to the leader, for an agent that keeps writing. It saves the round trip between the agent's server and the
 * leader. No request waits for it to connect, and the agent's server says when the leader changes.
 */
export class LeaderLink<Client extends Closable> {
  private connection: Connection<Client> | undefined;
  private unwatch: (() => void) | undefined;
  private timer: Timer | undefined;
  private requests = 0;
  private busyPeriods = 0;
  private quietPeriods = 0;
  private isClosed = false;

  constructor(private readonly ports: LeaderLinkPorts<Client>) {}

  /**
   * Counts a request, and sends it to the leader. Returns undefined if it has to take the usual way.
   *
   * @param hasFailed says of a result that the link is of no use
   */
  send<Result>(
    request: (leader: Client) => Promise<Result>,
    hasFailed: (result: Result) => boolean,
  ): Promise<Result> | undefined {
    if (this.isClosed) return undefined;
    this.requests++;
    this.timer ??= this.ports.clock.setTimer(PERIOD_MS, () => this.endPeriod());
    const { connection } = this;
    if (!connection?.isReady) return undefined;
    connection.pending++;
    const result = request(connection.client);
    result.then(
      (settled) => this.settle(connection, hasFailed(settled)),
      () => this.settle(connection, false),
    );
    return result;
  }

  close(): void {
    this.isClosed = true;
    this.timer?.cancel();
    this.connection?.client.close();
    this.reset();
  }

  private endPeriod(): void {
    const isBusy = this.requests >= BUSY_REQUESTS;
    this.requests = 0;
    this.quietPeriods = isBusy ? 0 : this.quietPeriods + 1;
    if (isBusy && ++this.busyPeriods >= OPENS_AFTER) this.watch();
    // An agent that writes now and then must not keep a timer running.
    const isOver = !isBusy && (!this.unwatch || this.quietPeriods >= CLOSES_AFTER);
    this.timer = isOver ? undefined : this.ports.clock.setTimer(PERIOD_MS, () => this.endPeriod());
    if (isOver) this.reset();
  }

  private watch(): void {
    this.unwatch ??= this.ports.watchLeader(
      (address) => this.follow(address),
      () => this.reset(),
    );
  }

  private follow(address: string): void {
    this.disconnect();
    if (address === '') return;
    const connection: Connection<Client> = { client: this.ports.connect(address), isReady: false, pending: 1 };
    this.connection = connection;
    Promise.resolve(connection.client.status()).then(
      () => {
        connection.isReady = true;
        this.settle(connection, false);
      },
      () => this.settle(connection, true),
    );
  }

  private settle(connection: Connection<Client>, hasFailed: boolean): void {
    connection.pending--;
    if (connection !== this.connection) this.closeIfUnused(connection);
    else if (hasFailed) this.reset();
  }

  /** The link opens again after further busy periods. */
  private reset(): void {
    this.busyPeriods = 0;
    this.unwatch?.();
    this.unwatch = undefined;
    this.disconnect();
  }

  private disconnect(): void {
    const { connection } = this;
    this.connection = undefined;
    if (connection) this.closeIfUnused(connection);
  }

  /** A former leader still forwards the writes that it has accepted, so their results are awaited. */
  private closeIfUnused({ client, pending }: Connection<Client>): void {
    if (pending === 0) client.close();
  }
}
