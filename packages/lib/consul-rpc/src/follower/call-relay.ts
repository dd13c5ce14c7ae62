import type { Socket } from 'node:net';
import { MsgpackWriter, type PackedMap, type PackedValue } from '@tribune/formats/msgpack';
import { messageOf, sleep, splice, type Clock, type Security } from '@tribune/platform';
import { PROTOCOL, type Detour, type RelayedCall } from '../detour';
import { NO_LEADER } from '../http/server-api';
import { connectServer, dialServer } from '../servers/connect-server';
import { RemoteError, type RemoteCalls } from '../servers/remote-calls';
import { refuseGrpc } from './grpc-refusal';
import { packed, type Fields } from './messages';

/** What the relay needs to know about the follower. */
export interface RelaySource {
  /** The address of a server of Consul that can answer now. */
  upstream(): string | undefined;
  /** Whether the converted state is good enough for stale reads. */
  isCurrent(): boolean;
  /** Whether the datacenter has peers. The converted state lacks their services and CAs, which they send again after the cutover. */
  hasPeers(): boolean;
  /** Whether a server of Consul has this IP address. */
  isConsulServer(host: string): boolean;
  /** Whether Tribune's own leader answers now. */
  isComplete(): boolean;
  /** The answer to `Status.RaftStats`, by which Consul's Autopilot judges this server. */
  raftStats(): Fields;
}

/** Consul's `rpc_hold_timeout`: agents give up after this time. Milliseconds. */
const HOLD_MS = 7_000;
const POLL_MS = 10;
const PAUSE_MS_MAX = 500;
const CONNECT_MS = 2_000;
/** Consul accepts 100 connections from one address by default. */
const CONNECTIONS_MAX = 32;
const CALLS_PER_CONNECTION = 2_048;

/** Consul says this about a request that has not entered its log. */
const NOT_EXECUTED = /No cluster leader|leadership transfer in progress|node is not the leader/;

/**
 * Answers Consul's agents, which take a follower for one of their servers. While Consul has a leader, their calls go there. Without
 * one, stale reads are answered from the converted state, and all other calls wait for the next leader, of either program.
 */
export class CallRelay implements Detour {
  private readonly pools = new Map<string, { readonly calls: Promise<RemoteCalls>; running: number }[]>();
  private readonly blocked = new Set<AbortController>();
  private pause: Promise<void> | undefined;

  constructor(
    private readonly source: RelaySource,
    private readonly security: Security,
    private readonly clock: Clock,
  ) {}

  async takes(connection: Socket, protocol: number): Promise<boolean> {
    if (protocol === PROTOCOL.grpc) return this.takesGrpc(connection);
    return (protocol === PROTOCOL.snapshot || protocol === PROTOCOL.enrolment) && this.passOn(connection, protocol);
  }

  async answer(call: RelayedCall): Promise<Buffer> {
    const { source, clock } = this;
    if (call.method === 'Status.RaftStats') return packed(new MsgpackWriter(), source.raftStats()).finish();
    if (call.method === 'Status.Ping') return call.answerHere(call.request);
    const isOfPeer = String(memberOf(call.request, 'PeerName') ?? '') !== '';
    const isStale = memberOf(call.request, 'AllowStale') === true && !isOfPeer;
    for (const untilMs = clock.monotonicMs() + HOLD_MS; clock.monotonicMs() < untilMs; await this.wait()) {
      if (source.isComplete()) return call.answerHere(call.request);
      const upstream = source.upstream();
      const answer = upstream === undefined ? undefined : await this.relayed(upstream, call);
      if (answer) return answer;
      if (isStale && source.isCurrent()) return call.answerHere(call.request);
      // The agent then asks another server, which is quicker than to wait for this one.
      if ((isStale && upstream === undefined) || call.signal.aborted) break;
    }
    throw new Error(NO_LEADER);
  }

  /** Consul's state changes no more, so the blocking queries that wait there are answered here. */
  endBlockingQueries(): void {
    for (const query of this.blocked) query.abort();
  }

  close(): void {
    for (const { calls } of [...this.pools.values()].flat()) calls.then((one) => one.close()).catch(() => undefined);
  }

  /** Streams are served from the converted state if possible, so that they last through the cutover. */
  private async takesGrpc(connection: Socket): Promise<boolean> {
    const { source } = this;
    // Consul's servers send their own gRPC calls to any server, and one of those is the transfer that begins the cutover.
    const isOfServer = (): boolean => source.isConsulServer((connection.remoteAddress ?? '').replace(/^::ffff:/, ''));
    const isServed = (): boolean => source.isComplete() || (source.isCurrent() && !source.hasPeers() && !isOfServer());
    await this.until(() => isServed() || (source.isCurrent() && source.upstream() !== undefined));
    if (isServed()) return false;
    // The connections of all client agents would exceed Consul's limit for one address.
    if (!isOfServer() || !(await this.passOn(connection, PROTOCOL.grpc))) refuseGrpc(connection);
    return true;
  }

  /** Joins the connection to one with a server of Consul. False if none can answer now. */
  private async passOn(connection: Socket, protocol: number): Promise<boolean> {
    const upstream = this.source.upstream();
    if (upstream === undefined) return false;
    const there = await dialServer(upstream, this.security, protocol, CONNECT_MS);
    splice(connection, there);
    return true;
  }

  /** Undefined if the call can be sent again without being executed twice. */
  private async relayed(address: string, call: RelayedCall): Promise<Buffer | undefined> {
    const link = this.linkTo(address);
    const isRead = memberOf(call.request, 'MinQueryIndex') !== undefined;
    const isBlocking = Number(memberOf(call.request, 'MinQueryIndex') ?? 0) > 0;
    const ender = new AbortController();
    const end = (): void => ender.abort();
    call.signal.addEventListener('abort', end);
    if (isBlocking) this.blocked.add(ender);
    link.running++;
    try {
      const calls = await link.calls.catch(() => undefined);
      return calls?.isOpen && !ender.signal.aborted ? await calls.relay(call.message, ender.signal) : undefined;
    } catch (error) {
      // The agent has allowed a blocking query only so much time, and some of it has passed.
      if (isBlocking && !(error instanceof RemoteError) && !call.signal.aborted)
        return await this.answer(withoutWait(call));
      const isRepeatable = error instanceof RemoteError ? NOT_EXECUTED.test(messageOf(error)) : isRead;
      if (isRepeatable && !isBlocking) return undefined;
      throw error;
    } finally {
      link.running--;
      this.blocked.delete(ender);
      call.signal.removeEventListener('abort', end);
    }
  }

  private linkTo(address: string): { readonly calls: Promise<RemoteCalls>; running: number } {
    const pool = this.pools.get(address) ?? [];
    this.pools.set(address, pool);
    const free = pool.find(({ running }) => running < CALLS_PER_CONNECTION);
    if (free) return free;
    if (pool.length >= CONNECTIONS_MAX) throw new Error('too many calls are waiting for the leader of Consul');
    const link = { calls: connectServer(address, this.security, CONNECT_MS), running: 0 };
    const forget = (): void => void pool.splice(pool.indexOf(link), 1);
    link.calls.then((calls) => calls.onceClosed(forget), forget);
    pool.push(link);
    return link;
  }

  private async until(condition: () => boolean): Promise<void> {
    const untilMs = this.clock.monotonicMs() + HOLD_MS;
    while (!condition() && this.clock.monotonicMs() < untilMs) await this.wait();
  }

  /** All calls that wait share one timer. */
  private wait(): Promise<void> {
    return (this.pause ??= this.untilAnswerable().then(() => (this.pause = undefined)));
  }

  /** Thousands of calls can wait, and they must not take the CPU from the cutover. */
  private async untilAnswerable(): Promise<void> {
    const { source, clock } = this;
    const untilMs = clock.monotonicMs() + PAUSE_MS_MAX;
    do await sleep(clock, POLL_MS);
    while (!source.isComplete() && source.upstream() === undefined && clock.monotonicMs() < untilMs);
  }
}

const memberOf = (request: PackedValue, name: string): PackedValue | undefined =>
  request instanceof Map ? (request as PackedMap).get(name) : undefined;

/** The same read, answered at once. Its client then finds the index unchanged, and asks again. */
function withoutWait(call: RelayedCall): RelayedCall {
  const request = new Map(call.request as PackedMap).set('MinQueryIndex', 0);
  const header = packed(new MsgpackWriter(), { Seq: 0, ServiceMethod: call.method });
  return { ...call, request, message: repacked(header, request).finish() };
}

/** Requests of reads contain no floats, which would lose their type here. */
function repacked(writer: MsgpackWriter, value: PackedValue): MsgpackWriter {
  if (value === null) return writer.nil();
  if (typeof value === 'boolean') return writer.flag(value);
  if (typeof value !== 'object') return writer.integer(value);
  if (Buffer.isBuffer(value)) return writer.raw(value);
  if (Array.isArray(value)) return (value as readonly PackedValue[]).reduce(repacked, writer.array(value.length));
  const members = [...(value as PackedMap)];
  return members.reduce((next, [name, member]) => repacked(next.raw(name), member), writer.map(members.length));
}
