import {
  assert,
  declareSize,
  sleep,
  systemClock,
  systemRandom,
  type Clock,
  type Metrics,
  type Random,
  type Security,
} from '@tribune/platform';
import { unavailable } from '../grpc/state-service';
import { Connection, type DialOptions, type Lane } from './connection';
import { LeaderProbe } from './leader-probe';
import { LinkState } from './link-state';
import { isExhausted } from './method';
import { Attempts, type Failure } from './retry-rule';
import { waysOf, type Ways } from './ways';

export interface LinkOptions extends DialOptions {
  /** Returns `host:port` of the servers, preferred ones first. */
  readonly servers: () => readonly string[];
  /** @default `security` for every server */
  readonly securityAt?: (address: string) => Security;
  /** How long a request that was not sent may wait for a server (Consul's `rpc_hold_timeout`). @default 7000 */
  readonly holdMs?: number | undefined;
  /** A {@link LeaderProbe} watches this lane. @default only a feed notices a server without a leader */
  readonly probedLane?: Lane | undefined;
  /** @default the system's */
  readonly clock?: Clock;
  readonly random?: Random;
}

/** A client shares the link of its process, or else opens one and closes it with itself. */
export type LinkSource = LinkOptions & { readonly link?: ServerLink | undefined };

export interface LinkCall<Response> {
  readonly lane: Lane;
  /** @default that of the link */
  readonly holdMs?: number;
  /** Returns whether the call may be sent again after it was lost with this error. @default never */
  readonly isRepeatable?: (thrown: unknown) => boolean;
  /** The call also waits while no server is known. @default it fails at once */
  readonly awaitsServers?: boolean;
  readonly send: (connection: Connection) => Promise<Response>;
  readonly failureOf: (thrown: unknown, connection: Connection) => Failure;
}

/** A connection has 2^30 stream IDs, and grpc-js does not replace it when they run out. */
const USES_MAX = declareSize({ name: 'protocol.connectionUses', default: 2 ** 28, min: 200 });

/** Owns the servers of a process: it dials the one that its {@link LinkState} has chosen, and retries by the one rule. */
export class ServerLink {
  readonly clock: Clock;
  readonly state: LinkState;
  readonly ways: Ways;
  /** These take new calls. Those to other servers than the current one stay only while they have calls. */
  private usable: Connection[] = [];
  private current: string | undefined;
  private readonly listeners = new Set<(address: string) => void>();
  private readonly probe: LeaderProbe | undefined;
  private isClosed = false;

  constructor(
    private readonly options: LinkOptions,
    { state, metrics }: { readonly state?: LinkState; readonly metrics?: Metrics } = {},
  ) {
    this.clock = options.clock ?? systemClock;
    this.state = state ?? new LinkState(this.clock.monotonicMs());
    this.ways = waysOf(metrics);
    this.probe = options.probedLane && new LeaderProbe(this, options.probedLane);
  }

  get hasAlternative(): boolean {
    return this.options.servers().length > 1;
  }

  /** The current server, or undefined when none is known. */
  get address(): string | undefined {
    const address = this.isClosed ? undefined : this.state.choose(this.options.servers(), this.clock.monotonicMs());
    if (address === this.current) return address;
    for (const one of this.usable) if (one.holds === 0 || !one.isReady) this.retire(one);
    return (this.current = address);
  }

  get(lane: Lane = 'state'): Connection | undefined {
    return this.connectionTo(this.address, lane);
  }

  /** Returns a connection to another server than this one, which has declined. The caller must hold it. */
  besides({ address, lane }: Connection): Connection | undefined {
    return this.connectionTo(this.state.bestOf(this.options.servers().filter((one) => one !== address)), lane);
  }

  /** Returns whether new calls use this connection. Its address does not tell: a mesh gateway has one for all servers. */
  isCurrent(connection: Connection): boolean {
    return connection.address === this.address && this.usable.includes(connection);
  }

  /** Keeps a connection open until {@link release}. Once it is closed, grpc-js completes its calls only until the next ping. */
  hold(connection: Connection): void {
    connection.holds++;
    if (USES_MAX.isReachedBy(++connection.uses)) this.retire(connection);
  }

  release(connection: Connection): void {
    assert(connection.holds > 0, 'a connection is released once for each hold');
    if (--connection.holds > 0) return;
    if (connection.address !== this.current || !this.usable.includes(connection)) this.retire(connection);
  }

  /** The connection takes no new calls, and closes after its last one. */
  retire(connection: Connection): void {
    this.usable = this.usable.filter((one) => one !== connection);
    if (connection.holds === 0) connection.stub.close();
  }

  succeeded({ address }: Connection): void {
    this.state.succeeded(address);
  }

  /** All lanes move to another server. Calls in progress can still complete. */
  failed(connection: Connection): void {
    if (this.usable.includes(connection)) this.state.failed(connection.address);
    this.retire(connection);
  }

  /** Makes streams and waiting reads leave a server that is in a minority or in another cluster, where they would miss changes. */
  abandon(address: string): void {
    for (const one of this.usable) if (one.address === address) this.failed(one);
    for (const listener of Array.from(this.listeners)) listener(address);
  }

  abandonUnlisted(): void {
    const listed = this.options.servers();
    for (const { address } of this.usable) if (!listed.includes(address)) this.abandon(address);
  }

  /** Calls the listener for each server that is abandoned, until the returned function is called. */
  onAbandon(listener: (address: string) => void): () => void {
    this.listeners.add(listener);
    return () => void this.listeners.delete(listener);
  }

  /** Rejects with the error of the last attempt. */
  async call<Response>(call: LinkCall<Response>): Promise<Response> {
    const { servers, random = systemRandom, holdMs = 7_000 } = this.options;
    const attempts = new Attempts(call.holdMs ?? holdMs);
    const beganMs = this.clock.monotonicMs();
    for (let failure: Failure | undefined; ;) {
      const address = (failure && this.state.bestOf(this.nextAfter(attempts))) ?? this.address;
      const outcome = await this.attempt(call, this.connectionTo(address, call.lane));
      if ('response' in outcome) return outcome.response;
      ({ failure } = outcome);
      if (failure === 'lost' && !call.isRepeatable?.(outcome.thrown)) throw outcome.thrown;
      const pauseMs = attempts.pauseAfter(failure, address, servers(), this.clock.monotonicMs() - beganMs);
      if (pauseMs === undefined || this.isClosed) throw outcome.thrown;
      await sleep(this.clock, pauseMs * (0.5 + random.next()));
    }
  }

  close(): void {
    this.isClosed = true;
    this.probe?.close();
    for (const one of this.usable) this.retire(one);
  }

  /** Returns the servers that a request prefers to the current one, which it has tried. */
  private nextAfter(attempts: Attempts): readonly string[] {
    const untried = attempts.untried(this.options.servers());
    return untried.includes(this.address ?? '') ? [] : untried;
  }

  private async attempt<Response>(
    { send, failureOf, awaitsServers }: LinkCall<Response>,
    connection: Connection | undefined,
  ): Promise<{ readonly response: Response } | { readonly failure: Failure; readonly thrown: unknown }> {
    if (!connection)
      return { failure: awaitsServers ? 'unreached' : 'refused', thrown: unavailable('no server is known') };
    this.hold(connection);
    try {
      const response = await send(connection);
      this.succeeded(connection);
      return { response };
    } catch (thrown) {
      const failure = failureOf(thrown, connection);
      if (failure === 'unreached' || failure === 'lost') this.failed(connection);
      return { failure, thrown };
    } finally {
      this.release(connection);
    }
  }

  private connectionTo(address: string | undefined, lane: Lane): Connection | undefined {
    if (address === undefined || this.isClosed) return undefined;
    for (const one of this.usable) if (one.lane === lane && one.address === address) return one;
    const security = this.options.securityAt?.(address) ?? this.options.security;
    const connection = new Connection(address, lane, { ...this.options, security });
    this.usable.push(connection);
    return connection;
  }
}

/** Returns the link of a client, and what the client calls when it is closed. */
export function linkOf(source: LinkSource): readonly [link: ServerLink, close: () => void] {
  const { link = new ServerLink(source) } = source;
  return [link, () => source.link ?? link.close()];
}

/** Judges the status UNAVAILABLE of a call that changes nothing. On a working connection, that status is the server's own. */
export const declinedOrUnreached = (thrown: unknown, { isReady }: Connection): Failure =>
  isReady && !isExhausted(thrown) ? 'declined' : 'unreached';
