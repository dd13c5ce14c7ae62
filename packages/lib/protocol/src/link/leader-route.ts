import type { Clock, Timer } from '@tribune/platform';
import type { ServerLink } from './server-link';
import { callUnary } from '../grpc/channel';
import type { Received, StateProto } from '../grpc/messages';

export interface LeaderRoutePorts {
  /** The agent's own server reports its leader. */
  readonly own: ServerLink;
  readonly servers: () => readonly string[];
  /** Returns a link to only this server. */
  readonly connect: (address: string) => ServerLink;
  readonly clock: Clock;
}

/** Is called when `leader` is no longer valid, with its connection unless that was the agent's own. */
type Left = (connection: ServerLink | undefined) => void;

/** A period with this many requests is busy. */
const PERIOD_MS = 1_000;
const BUSY_REQUESTS = 2;
/** The route opens after this many busy periods, so the registrations at an agent's start do not open it. */
const OPENS_AFTER = 3;
/** It closes after this many periods in a row that were not busy. */
const CLOSES_AFTER = 10;

/** Connects a busy agent to the leader, which saves the round trip between the agent's server and the leader. */
export class LeaderRoute {
  /** This is undefined until the leader has responded, so no request waits for the connection. */
  leader: ServerLink | undefined;
  private connection: ServerLink | undefined;
  private reports: { cancel(): void } | undefined;
  private readonly followers: Left[] = [];
  private timer: Timer | undefined;
  private requests = 0;
  private busyPeriods = 0;
  private quietPeriods = 0;

  constructor(private readonly ports: LeaderRoutePorts) {}

  /** Counts a request that needs the leader. */
  count(weight = 1): void {
    this.requests += weight;
    this.timer ??= this.ports.clock.setTimer(PERIOD_MS, () => this.endPeriod());
  }

  follow(left: Left): void {
    this.followers.push(left);
  }

  /** Returns new connections to those of the addresses that gossip lists as servers. */
  connectTo(addresses: readonly string[]): readonly ServerLink[] {
    return addresses.filter((address) => this.ports.servers().includes(address)).map(this.ports.connect);
  }

  failed(choice: ServerLink): void {
    if (choice === this.connection) this.reset();
  }

  close(): void {
    this.timer?.cancel();
    this.reset();
  }

  /** The route opens again after further busy periods. */
  reset(): void {
    const { reports } = this;
    this.busyPeriods = 0;
    this.reports = undefined;
    reports?.cancel();
    this.disconnect();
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
      if (address === server.address) this.leader = this.ports.own;
      else for (const connection of this.connectTo([address])) this.probe(connection);
    });
    // Every end of the call has a status, also that of a server without this method.
    call.on('error', () => undefined).on('status', () => call === this.reports && this.reset());
  }

  private probe(connection: ServerLink): void {
    this.connection = connection;
    callUnary(connection.get()!.stub, 'status', {}).then(
      () => connection === this.connection && (this.leader = connection),
      () => this.failed(connection),
    );
  }

  /** The connection stays until its streams have ended. */
  private disconnect(): void {
    const { connection } = this;
    this.leader = this.connection = undefined;
    connection?.close();
    for (const left of this.followers) left(connection);
  }
}
