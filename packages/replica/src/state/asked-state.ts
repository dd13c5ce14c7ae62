import { TokenBucket, type Clock, type Metrics, type Rate, type FastCounter } from '@tribune/platform';
import { rateLimited, type StateApi } from '@tribune/protocol';

/** Consul's sentence. */
const EXCEEDED = 'RPC rate limit exceeded';

/** What a client agent asks its servers. */
export interface ServerRequests {
  readonly sent: FastCounter;
  readonly failed: FastCounter;
  readonly refused: FastCounter;
}

export function serverRequests(metrics: Metrics): ServerRequests {
  return {
    sent: metrics.fastCounter('tribune_catalog_api_server_requests_total', 'Requests of this client agent to servers'),
    failed: metrics.fastCounter(
      'tribune_catalog_api_server_requests_failed_total',
      'Requests of this client agent to which no server responded',
    ),
    refused: metrics.fastCounter(
      'tribune_catalog_api_server_requests_refused_total',
      'Requests of this client agent that were not sent because of rpc_rate',
    ),
  };
}

/**
 * The state that a client agent asks its servers for: counted, and with a limit for the number of requests (Consul's
 * `limits.rpc_rate`) if there is one. A new rate starts with a full burst.
 *
 * @param takeShared asks who keeps the rate for several processes whether a request may be sent
 */
export function askedState(
  state: StateApi,
  requests: ServerRequests,
  clock: Clock,
  rateNow: () => Rate | undefined,
  takeShared?: () => Promise<boolean>,
): StateApi {
  let rate: Rate | undefined;
  let bucket: TokenBucket | undefined;
  const ask = async <T>(request: () => T | Promise<T>): Promise<T> => {
    if (rate !== rateNow()) bucket = (rate = rateNow()) && new TokenBucket(rate, clock);
    if (bucket && !(takeShared ? await takeShared() : bucket.take())) {
      requests.refused.count++;
      throw rateLimited(EXCEEDED);
    }
    requests.sent.count++;
    try {
      return await request();
    } catch (error) {
      requests.failed.count++;
      throw error;
    }
  };
  return {
    propose: (command, token, origin) => ask(() => state.propose(command, token, origin)),
    readFence: () => ask(() => state.readFence()),
    ...(state.readKey && { readKey: (read) => ask(() => state.readKey!(read)) }),
    feed: (signal, token) => state.feed(signal, token),
    status: () => state.status(),
    raftConfiguration: () => ask(() => state.raftConfiguration()),
    terms: () => ask(() => state.terms()),
    removePeer: (peer, token) => ask(() => state.removePeer(peer, token)),
    transferLeadership: (id, token) => ask(() => state.transferLeadership(id, token)),
    renewSession: (id, token) => ask(() => state.renewSession(id, token)),
    renewLeases: (leases, token) => ask(() => state.renewLeases(leases, token)),
    stats: () => state.stats(),
  };
}
