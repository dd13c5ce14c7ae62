import { messageOf, type Clock, type Random } from '@tribune/platform';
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
import { FENCES, RENEWALS, STATUSES } from '../link/methods';
import { QuorumRoute } from '../link/quorum-route';
import { noServers, SingleCalls, unlessUnreachable } from '../link/single-calls';
import { WriteQueue } from '../link/write-queue';
import { linkOf, ServerLink, type LinkSource } from '../link/server-link';
import { GrpcFeedStream } from './state-feed';

export interface StateClientOptions extends LinkSource {
  readonly clock: Clock;
  readonly random: Random;
  /** While the client is busy, it also connects to the leader. @default false */
  readonly linksToLeader?: boolean;
}

export type StateClient = Required<Omit<StateApi, 'followLeader' | 'confirmTerm'>> & {
  /** Commands waiting or in flight. */
  readonly depth: number;
  close(): void;
};

/** Further renewals are sent in another way. */
const WAITING_MAX = 16_384;
/** A renewal with a longer id and token is sent alone, which keeps batches small. */
const RENEWAL_LENGTH_MAX = 1_024;

/** The `state.v1` client. */
export function connectState(options: StateClientOptions): StateClient {
  const { clock, random, servers, holdMs = 7_000, agentCount } = options;
  const [own, closeLink] = linkOf(options);
  const connect = (address: string): ServerLink =>
    new ServerLink({ ...options, servers: () => [address], isToLeader: true });
  const route = options.linksToLeader ? new LeaderRoute({ own, servers, connect, clock }) : undefined;
  own.onAbandon(() => route?.reset());
  return clientOf({ own, route, holdMs, agentCount, clock, random, ways: own.ways }, closeLink);
}

function clientOf(link: Link, closeLink: () => void): StateClient {
  const { own, random } = link;
  const caller = new SingleCalls(own);
  const queues = {
    writes: new WriteQueue(link),
    renewals: new Batcher(RENEWALS, link),
    fences: new Batcher(FENCES, link),
    statuses: new Batcher(STATUSES, link),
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
    feed(signal, token) {
      const server = own.get();
      if (!server) throw noServers();
      // If thousands of agents changed servers at once during a slow election, their handshakes would prolong it.
      const patienceMs = server.patienceMs * (1 + random.next());
      return new GrpcFeedStream(server, { link: own, signal, token, patienceMs });
    },
    status: async () => (await queues.statuses.share()) ?? Promise.reject(noServers()),
    raftConfiguration: async () => wire.configurationFromWire(await caller.ask('raftConfiguration', {}, 'repeatable')),
    terms: async () => wire.termsFromWire(await caller.ask('terms', {}, 'repeatable')),
    removePeer: ({ id = '', address = '', force = false }, token) =>
      operator(caller.ask('removePeer', { id, address, force }, 'once', token)),
    transferLeadership: (id, token) => operator(caller.ask('transferLeadership', { id: id ?? '' }, 'once', token)),
    renewSession: async (id, token) => (await renewAndRead(id, token)).outcome,
    renewAndRead,
    async renewLeases(leases, token) {
      const request = { leases: leases.map(({ instance, lease, hold }) => ({ instance, lease, hold })) };
      const response = await caller.ask('renewLeases', request, 'repeatable', token).catch(unlessUnreachable);
      return response ? wire.leaseRenewalsFromWire(response, leases.length) : 'noLeader';
    },
    stats: async () => wire.statsFromWire(await caller.ask('stats', {}, 'repeatable')),
    get depth() {
      return queues.writes.depth;
    },
    close() {
      for (const queue of Object.values(queues)) queue.close();
      link.route?.close();
      closeLink();
    },
  };
}
