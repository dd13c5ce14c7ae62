import type { Clock, Timer } from '@tribune/platform';
import type { ServerChoice } from '../client/server-choice';
import { callUnary } from '../grpc/channel';
import type { Received, StateProto } from '../grpc/messages';

export interface LeaderRoutePorts {
  /** The agent's own server reports its leader. */
  readonly own: ServerChoice;
  readonly servers: () => readonly string[];
  /** Returns a choice of only this server. */
  readonly connect: (address: string) => ServerChoice;
  readonly clock: Clock;
}

/** A period with this many requests is busy. */
const PERIOD_MS = 1_000;
const BUSY_REQUESTS = 2;
/** The route opens after this many busy periods, so the registrations at an agent's start do not open it. */
const OPENS_AFTER = 3;
/** It closes after this many periods in a row that were not busy. */
const CLOSES_AFTER = 10;

/** Connects an agent that keeps writing to the leader, which saves the round trip between the agent's server and the leader. */
export class LeaderRoute {
  /** This is undefined until the leader has responded, so no request waits for the connection. */
  leader: ServerChoice | undefined;
  private connection: ServerChoice | undefined;
  private reports: { cancel(): void } | undefined;
  private readonly followers: ((connection: ServerChoice) => void)[] = [];
  private timer: Timer | undefined;
  private requests = 0;
  private busyPeriods = 0;
  private quietPeriods = 0;

  constructor(private readonly ports: LeaderRoutePorts) {}

  /** Counts a request that the leader executes. */
  count(): void {
    this.requests++;
    this.timer ??= this.ports.clock.setTimer(PERIOD_MS, () => this.endPeriod());
  }

  /** Reports each connection that is no longer used. */
  follow(left: (connection: ServerChoice) => void): void {
    this.followers.push(left);
  }

  failed(choice: ServerChoice): void {
    if (choice === this.connection) this.reset();
  }

  close(): void {
    this.timer?.cancel();
    this.reset();
  }

  private endPeriod(): void {
    const isBusy = this.requests >= BUSY_REQUESTS;
    this.requests = 0;
    this.quietPeriods = isBusy ? 0 : this.quietPeriods + 1;
    if (isBusy && ++this.busyPeriods >= OPENS_AFTER && !this.reports) this.watch();
    // An agent that writes now and then must not keep a timer running.
    const isOver = !isBusy && (!this.reports || this.quietPeriods >= CLOSES_AFTER);
    this.timer = isOver ? undefined : this.ports.clock.setTimer(PERIOD_MS, () => this.endPeriod());
    if (isOver) this.reset();
  }

  private watch(): void {
    const server = this.ports.own.get();
    if (!server) return this.reset();
    const call = (this.reports = server.stub.followLeader({}, server.metadata));
    call.on('data', ({ address }: Received<StateProto['Leader']>) => {
      if (call !== this.reports) return;
      this.disconnect();
      if (address !== server.address && this.ports.servers().includes(address)) this.connect(address);
    });
    // Every end of the call has a status, also that of a server without this method.
    call.on('error', () => undefined).on('status', () => call === this.reports && this.reset());
  }

  private connect(address: string): void {
    const connection = (this.connection = this.ports.connect(address));
    callUnary(connection.get()!.stub, 'status', {}).then(
      () => connection === this.connection && (this.leader = connection),
      () => this.failed(connection),
    );
  }

  /** The route opens again after further busy periods. */
  private reset(): void {
    const { reports } = this;
    this.busyPeriods = 0;
    this.reports = undefined;
    reports?.cancel();
    this.disconnect();
  }

  /** The connection stays until its streams have ended. */
  private disconnect(): void {
    const { connection } = this;
    this.leader = this.connection = undefined;
    if (!connection) return;
    connection.close();
    for (const left of this.followers) left(connection);
  }
}
