import { messageOf, type Clock, type Logger, type Random, type Security } from '@tribune/platform';
import { type Tenant } from '@tribune/tenancy';
import type { OperatorResult, SessionRenewal, StateApi } from '../api/state';
import { unknownOutcome } from '../api/api-error';
import type { Received, StateProto } from '../grpc/messages';
import { permissionDeniedReason, PRINTABLE } from '../grpc/permission';
import { RpcError } from '../grpc/server';
import * as wire from '../grpc/state-wire';
import { Batcher, type Link } from '../link/batcher';
import { LeaderRoute } from '../link/leader-route';
import { isUnreachable } from '../link/method';
import { DECLINED, fences, KEY_READS, RENEWALS, statuses } from '../link/methods';
import { QuorumRoute } from '../link/quorum-route';
import { noServers, SingleCalls, unlessUnreachable } from '../link/single-calls';
import { WriteQueue } from '../link/write-queue';
import type { FeedServer } from './feed-server';
import { ServerChoice } from './server-choice';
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
  /** A server may take this much longer to respond to a ping. @default 0 */
  readonly pingSlackMs?: number;
  /** Is told which server serves the feed. @default nobody is */
  readonly feedServer?: FeedServer;
  /** While the client is busy, it also connects to the leader. @default false */
  readonly linksToLeader?: boolean;
}

export type StateClient = Required<Omit<StateApi, 'followLeader' | 'confirmTerm'>> & {
  /** Commands waiting or in flight. */
  readonly depth: number;
  close(): void;
};

/** Further reads of keys and renewals are sent in another way. */
const WAITING_MAX = 16_384;
/** A renewal with a longer id and token is sent alone, which keeps batches small. */
const RENEWAL_LENGTH_MAX = 1_024;

/** The `state.v1` client: a channel to one server at a time, and to another one when it fails. */
export function connectState(options: StateClientOptions): StateClient {
  const { clock, random, servers, security, forwarded = false, holdMs = 7_000, agentCount, pingSlackMs } = options;
  const settings = { security, forwarded, agentCount, pingSlackMs };
  const own = new ServerChoice({ ...settings, servers }, clock);
  const connect = (address: string): ServerChoice =>
    new ServerChoice({ ...settings, servers: () => [address], isToLeader: true }, clock);
  const route = options.linksToLeader ? new LeaderRoute({ own, servers, connect, clock }) : undefined;
  return clientOf({ own, route, holdMs, agentCount, clock, random }, options);
}

function clientOf(link: Link, options: StateClientOptions): StateClient {
  const { own: choice, clock, random } = link;
  const caller = new SingleCalls(link, options.logger);
  const queues = {
    writes: new WriteQueue(link),
    renewals: new Batcher(RENEWALS, link),
    fences: new Batcher(fences(caller), link),
    statuses: new Batcher(statuses(caller), link),
    keys: new Batcher(KEY_READS, link),
    // Stale reads must not wait for a batch that waits for a leader.
    staleKeys: new Batcher(KEY_READS, link),
  };
  const quorum = link.route && new QuorumRoute(link, link.route, () => queues.statuses.share());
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
    const renewal = { id, token, tenant };
    const batched =
      fitsBatch &&
      queues.renewals.size < WAITING_MAX &&
      ((await quorum?.renew(renewal)) ?? (await queues.renewals.send(renewal)));
    if (batched) return batched;
    const request = { id, partition: tenant?.partition, namespace: tenant?.namespace };
    const response = await caller.ask('renewSession', request, 'repeatable', token).catch(unlessUnreachable);
    return response ? wire.renewalFromWire(response) : { outcome: 'noLeader' };
  };

  return {
    propose: (command, token, origin) => queues.writes.propose(command, token, origin),
    readFence: () => quorum?.readFence()?.then((fence) => fence ?? queues.fences.share()) ?? queues.fences.share(),
    readKey(read) {
      const keys = read.stale ? queues.staleKeys : queues.keys;
      return keys.size < WAITING_MAX ? keys.send(read) : Promise.resolve(DECLINED);
    },
    feed(signal, token) {
      const server = choice.get();
      if (!server) throw noServers();
      // If thousands of agents changed servers at once during a slow election, their handshakes would prolong it.
      const patienceMs = server.patienceMs * (1 + random.next());
      return new GrpcFeedStream(server, { choice, clock, signal, token, patienceMs, feedServer: options.feedServer });
    },
    status: async () => (await queues.statuses.share()) ?? Promise.reject(noServers()),
    raftConfiguration: async () => wire.configurationFromWire(await caller.ask('raftConfiguration', {}, 'repeatable')),
    terms: async () => wire.termsFromWire(await caller.ask('terms', {}, 'repeatable')),
    removePeer: (peer, token) =>
      operator(caller.ask('removePeer', { id: peer.id ?? '', address: peer.address ?? '' }, 'once', token)),
    transferLeadership: (id, token) => operator(caller.ask('transferLeadership', { id: id ?? '' }, 'once', token)),
    renewSession: async (id, token) => (await renewAndRead(id, token)).outcome,
    renewAndRead,
    async renewLeases(leases, token) {
      const response = await caller.ask('renewLeases', { leases }, 'repeatable', token).catch(unlessUnreachable);
      return response ? wire.leaseRenewalsFromWire(response, leases.length) : 'noLeader';
    },
    stats: async () => wire.statsFromWire(await caller.ask('stats', {}, 'repeatable')),
    get depth() {
      return queues.writes.depth;
    },
    close() {
      for (const queue of Object.values(queues)) queue.close();
      link.route?.close();
      choice.close();
    },
  };
}
