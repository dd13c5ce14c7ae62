import { status, type ServiceError } from '@grpc/grpc-js';
import { messageOf, sleep, type Clock, type Logger, type Random, type Security } from '@tribune/platform';
import { type Tenant } from '@tribune/tenancy';
import type { FenceResult, OperatorResult, SessionRenewal, StateApi } from '../api/state';
import { unknownOutcome } from '../api/api-error';
import { callUnary } from '../grpc/channel';
import type { Ask, Received, StateProto } from '../grpc/messages';
import { permissionDenied, permissionDeniedReason, PRINTABLE, withToken } from '../grpc/permission';
import { RpcError } from '../grpc/server';
import * as wire from '../grpc/state-wire';
import { BatchLane, type BatchPorts } from './batch-lane';
import { READ_KEYS, RENEW_SESSIONS } from './batch-methods';
import { Coalesced } from './coalesced';
import type { FeedServer } from './feed-server';
import { FenceLane } from './fence-lane';
import { withLeaderLink } from './leader-route';
import { ProposeLane } from './propose-lane';
import { patienceAmong, ServerChoice, type ChosenServer } from './server-choice';
import { GrpcFeedStream } from './state-feed';

export interface StateClientOptions {
  /** `host:port` of the servers, preferred ones first; called for each choice of a server. */
  readonly servers: () => readonly string[];
  readonly security: Security;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** How long a request that was not sent may wait for a server (Consul's `rpc_hold_timeout`). @default 7000 */
  readonly holdMs?: number;
  /** Set by servers that forward to the leader: the receiver then does not forward again. @default false */
  readonly forwarded?: boolean;
  /** The number of agents in the datacenter. The more there are, the longer they stay with a server that is slow or has no leader. @default 0 */
  readonly agentCount?: () => number;
  /** Is told which server serves the feed. @default nobody is */
  readonly feedServer?: FeedServer;
  /** While the client keeps writing, it also connects to the leader. @default false */
  readonly linksToLeader?: boolean;
  /** The only server is the leader, whose loss is noticed as quickly as between servers. @default `forwarded` */
  readonly isToLeader?: boolean;
}

export type StateClient = Required<Omit<StateApi, 'followLeader'>> & {
  /** Commands waiting or in flight. */
  readonly depth: number;
  close(): void;
};

/** Without a leader, servers wait up to 7 s before they answer. After this time and a margin, the server is treated as failed. */
const ANSWER_MARGIN_MS = 3_000;

/** A renewal with a longer id and token is sent alone, which keeps batches small. */
const RENEWAL_LENGTH_MAX = 1_024;

/** The `state.v1` client: a channel to one server at a time, and to another one when it fails. */
export function connectState(options: StateClientOptions): StateClient {
  const { clock, servers, security, forwarded = false, isToLeader, agentCount } = options;
  const choice = new ServerChoice({ servers, security, forwarded, isToLeader, agentCount }, clock);
  const client = clientOf(choice, options);
  if (!options.linksToLeader) return client;
  const connect = (address: string): StateClient =>
    connectState({ ...options, servers: () => [address], holdMs: 0, linksToLeader: false, isToLeader: true });
  return withLeaderLink(client, { choice, servers, connect, clock });
}

function clientOf(choice: ServerChoice, options: StateClientOptions): StateClient {
  const { clock, random, logger, holdMs = 7_000, agentCount } = options;
  const lane = new ProposeLane(choice, { holdMs, proposalsMax: 16_384, bytesMax: 64 << 20 }, clock);
  const answerMs = 7_000 + ANSWER_MARGIN_MS;
  const caller = new Caller(choice, { holdMs, answerMs }, { clock, random, logger });
  const fenceLane = new FenceLane(answerMs, clock);
  const batches: BatchPorts = {
    call: (ask) => caller.call('batch', 'repeatable', ask).catch(noServer),
    answerMs,
    clock,
  };
  const lanes = {
    keys: new BatchLane(READ_KEYS, batches),
    // Stale reads must not wait for a batch that waits for a leader.
    staleKeys: new BatchLane(READ_KEYS, batches),
    renewals: new BatchLane(RENEW_SESSIONS, batches),
  };

  const askForFence = async (): Promise<FenceResult> => {
    const response = await caller.call('readFence', 'repeatable', (server) => fenceLane.ask(server)).catch(noServer);
    return response ? wire.fenceFromWire(response) : { kind: 'noLeader' };
  };
  // Silent servers are tried one after the other, which takes longer than a reader should wait.
  const waitMs = (): number => Math.max(answerMs, holdMs + ANSWER_MARGIN_MS) + patienceAmong(agentCount?.() ?? 0);
  const fences = new Coalesced(askForFence, { clock, waitMs, late: { kind: 'noLeader' } });
  const operator = async (answer: Promise<Received<StateProto['OperatorResponse']>>): Promise<OperatorResult> => {
    try {
      return wire.operatorResultFromWire(await answer);
    } catch (error) {
      const denied = permissionDeniedReason(error) !== undefined;
      const isLost = isUnreachable(error) && !(error instanceof RpcError);
      const reason = isLost ? unknownOutcome('the server was lost') : messageOf(error);
      return { ok: false, reason, ...(denied && { denied }) };
    }
  };
  const renewAndRead = async (id: string, token = '', tenant?: Tenant): Promise<SessionRenewal> => {
    const fitsBatch = id.length + token.length <= RENEWAL_LENGTH_MAX && PRINTABLE.test(token);
    const batched = fitsBatch ? await lanes.renewals.send({ id, token, ...tenant }) : 'declined';
    if (batched !== 'declined') return batched;
    const request = { id, partition: tenant?.partition, namespace: tenant?.namespace };
    const response = await caller.ask('renewSession', request, 'repeatable', token).catch(noServer);
    return response ? wire.renewalFromWire(response) : { outcome: 'noLeader' };
  };

  return {
    propose: (command, token, origin) => lane.propose(command, token, origin),
    readFence: () => fences.get(),
    readKey: (read) => (read.stale ? lanes.staleKeys : lanes.keys).send(read),
    feed(signal, token) {
      const server = choice.get();
      if (!server) throw noServers();
      // If thousands of agents changed servers at once during a slow election, their handshakes would prolong it.
      const patienceMs = server.patienceMs * (1 + random.next());
      return new GrpcFeedStream(server, { choice, clock, signal, token, patienceMs, feedServer: options.feedServer });
    },
    status: async () => wire.statusFromWire(await caller.ask('status', {}, 'repeatable')),
    raftConfiguration: async () => wire.configurationFromWire(await caller.ask('raftConfiguration', {}, 'repeatable')),
    terms: async () => wire.termsFromWire(await caller.ask('terms', {}, 'repeatable')),
    removePeer: (peer, token) =>
      operator(caller.ask('removePeer', { id: peer.id ?? '', address: peer.address ?? '' }, 'once', token)),
    transferLeadership: (id, token) => operator(caller.ask('transferLeadership', { id: id ?? '' }, 'once', token)),
    renewSession: async (id, token) => (await renewAndRead(id, token)).outcome,
    renewAndRead,
    async renewLeases(leases, token) {
      const response = await caller.ask('renewLeases', { leases }, 'repeatable', token).catch(noServer);
      return response ? wire.leaseRenewalsFromWire(response, leases.length) : 'noLeader';
    },
    stats: async () => wire.statsFromWire(await caller.ask('stats', {}, 'repeatable')),
    get depth() {
      return lane.depth;
    },
    close() {
      lane.close();
      fenceLane.close();
      for (const one of Object.values(lanes)) one.close();
      choice.close();
    },
  };
}

/** Questions with one answer: `repeatable` ones go to the next server when the first cannot be reached. */
class Caller {
  constructor(
    private readonly choice: ServerChoice,
    private readonly limits: { readonly holdMs: number; readonly answerMs: number },
    private readonly ports: { readonly clock: Clock; readonly random: Random; readonly logger: Logger },
  ) {}

  readonly ask: Ask<StateProto['State'], [mode: 'repeatable' | 'once', token?: string]> = (
    method,
    request,
    mode,
    token,
  ) =>
    this.call(method, mode, ({ stub, metadata, patienceMs }) =>
      callUnary(stub, method, request, this.limits.answerMs + patienceMs, withToken(metadata, token)),
    );

  async call<Response>(
    method: string,
    mode: 'repeatable' | 'once',
    ask: (server: ChosenServer) => Promise<Response>,
  ): Promise<Response> {
    const { clock, random, logger } = this.ports;
    const deadlineMs = clock.monotonicMs() + this.limits.holdMs;
    for (let attempt = 0; ; attempt++) {
      try {
        return await this.askOnce(ask);
      } catch (error) {
        const again = mode === 'repeatable' && isUnreachable(error) && clock.monotonicMs() < deadlineMs;
        if (!again) throw mode === 'repeatable' && isUnreachable(error) ? noServers() : error;
        logger.debug('state call failed, trying again', { method, error });
        await sleep(clock, Math.min(500, 25 * 2 ** attempt) * (0.5 + random.next()));
      }
    }
  }

  private async askOnce<Response>(ask: (server: ChosenServer) => Promise<Response>): Promise<Response> {
    const server = this.choice.get();
    if (!server) throw noServers();
    this.choice.hold(server);
    try {
      const response = await ask(server);
      this.choice.succeeded(server);
      return response;
    } catch (error) {
      if (isUnreachable(error)) this.choice.failed(server);
      const denial = permissionDeniedReason(error);
      // A server that has forwarded the call answers with the same status.
      throw denial === undefined ? error : permissionDenied(denial);
    } finally {
      this.choice.release(server);
    }
  }
}

const noServers = (): RpcError => new RpcError(status.UNAVAILABLE, 'no server can be reached');

function noServer(error: unknown): undefined {
  if (isUnreachable(error)) return undefined;
  throw error;
}

/** The error is not an answer of the server: another one can be tried. */
function isUnreachable(thrown: unknown): boolean {
  if (thrown instanceof RpcError) return thrown.detail.status === status.UNAVAILABLE;
  const { code } = thrown as Partial<ServiceError>;
  return code === status.UNAVAILABLE || code === status.DEADLINE_EXCEEDED || code === status.CANCELLED;
}
