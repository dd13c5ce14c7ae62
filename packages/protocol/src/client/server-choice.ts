import { Metadata, type Client } from '@grpc/grpc-js';
import type { Clock, Security } from '@tribune/platform';
import { openClient, type Keepalive } from '../grpc/channel';
import type { ServiceName } from '../grpc/load-service';
import type { StateProto } from '../grpc/messages';
import { FORWARDED_METADATA } from '../grpc/state-service';

type StateStub = InstanceType<StateProto['State']>;

/** The server in use: one channel to it. */
export interface ChosenServer<Stub extends Client = StateStub> {
  readonly address: string;
  readonly stub: Stub;
  readonly metadata: Metadata;
  /** The server may take this much longer to respond than one of a small datacenter. */
  readonly patienceMs: number;
}

/** A server that does not respond (paused, out of memory) is replaced after the sum of both at most. Servers use shorter times. */
export const CLIENT_KEEPALIVE: Keepalive = { timeMs: 3_000, timeoutMs: 3_000 };
const SERVER_KEEPALIVE: Keepalive = { timeMs: 1_000, timeoutMs: 2_000 };

/** The servers of a large datacenter pause for longer, and it takes them longer to accept all agents again. */
export const patienceAmong = (agents: number): number => Math.min(2 * agents, 10_000);

/** The longest election timeout grows by this much with its factor. A pause that causes no election should fail no write either. */
export const pingSlackFor = (electionFactor: number): number => 800 * (Math.min(electionFactor, 10) - 1);

export const patientKeepalive = ({ timeMs, timeoutMs }: Keepalive, patienceMs: number, slackMs = 0): Keepalive => ({
  timeMs: timeMs + Math.round(patienceMs / 2),
  timeoutMs: timeoutMs + Math.max(patienceMs, slackMs),
});

/** Uses one server while it works and is listed. After a failure, chooses the one whose last failure is the oldest. */
export class ServerChoice<Stub extends Client = StateStub> {
  private current: ChosenServer<Stub> | undefined;
  private readonly failures = new Map<string, number>();
  /** Number of calls on each that must be completed. */
  private readonly calls = new Map<ChosenServer<Stub>, number>();
  private closed = false;

  constructor(
    private readonly options: {
      readonly servers: () => readonly string[];
      readonly security: Security;
      readonly forwarded: boolean;
      /** @default the state service */
      readonly service?: ServiceName;
      /** @default `forwarded` */
      readonly isToLeader?: boolean | undefined;
      /** @default by `isToLeader` */
      readonly keepalive?: Keepalive;
      /** The number of agents in the datacenter. @default 0 */
      readonly agentCount?: (() => number) | undefined;
      /** A server may take this much longer to respond to a ping. @default 0 */
      readonly pingSlackMs?: number | undefined;
    },
    private readonly clock: Clock,
  ) {}

  /** Undefined when no server is known. */
  get(): ChosenServer<Stub> | undefined {
    if (this.closed) return undefined;
    const servers = this.options.servers();
    if (this.current && servers.includes(this.current.address)) return this.current;
    this.drop();
    for (const address of this.failures.keys()) if (!servers.includes(address)) this.failures.delete(address);
    const address = this.leastFailed(servers);
    if (address !== undefined) this.current = this.open(address);
    return this.current;
  }

  get hasAlternative(): boolean {
    return this.options.servers().length > 1;
  }

  /** The server cannot be reached: the next `get` returns another one. Current calls can still complete. */
  failed(server: ChosenServer<Stub>): void {
    this.failures.set(server.address, this.clock.monotonicMs());
    if (this.current === server) this.drop();
  }

  /** The next `get` returns this server if it is listed first. Current calls can still complete. */
  prefer(address: string): void {
    this.failures.delete(address);
    if (this.current?.address !== address) this.drop();
  }

  succeeded(server: ChosenServer<Stub>): void {
    this.failures.delete(server.address);
  }

  /**
   * For a call that must be completed even if another server is chosen in the meantime; call `release` when it has ended. After
   * `close`, grpc-js completes calls only until the next keepalive: it cannot send a ping on a closing session, and treats this as a
   * broken connection.
   */
  hold(server: ChosenServer<Stub>): void {
    this.calls.set(server, (this.calls.get(server) ?? 0) + 1);
  }

  release(server: ChosenServer<Stub>): void {
    const left = this.calls.get(server)! - 1;
    if (left > 0) return void this.calls.set(server, left);
    this.calls.delete(server);
    if (server !== this.current) server.stub.close();
  }

  close(): void {
    this.closed = true;
    this.drop();
  }

  private leastFailed(servers: readonly string[]): string | undefined {
    const age = (address: string): number => this.failures.get(address) ?? -Infinity;
    return servers.reduce<string | undefined>(
      (best, address) => (best === undefined || age(address) < age(best) ? address : best),
      undefined,
    );
  }

  private open(address: string): ChosenServer<Stub> {
    const metadata = new Metadata();
    if (this.options.forwarded) metadata.set(FORWARDED_METADATA, '1');
    const { security, forwarded, isToLeader = forwarded, service = 'tribune.state.v1.State' } = this.options;
    const patienceMs = patienceAmong(this.options.agentCount?.() ?? 0);
    const usual = isToLeader ? SERVER_KEEPALIVE : CLIENT_KEEPALIVE;
    const { pingSlackMs, keepalive = patientKeepalive(usual, patienceMs, pingSlackMs) } = this.options;
    return {
      address,
      stub: openClient<Stub>(service, { address, security, keepalive, isAmongServers: forwarded }),
      metadata,
      patienceMs,
    };
  }

  private drop(): void {
    const server = this.current;
    this.current = undefined;
    if (server && !this.calls.has(server)) server.stub.close();
  }
}
