import { renewAndRead, type StateApi } from '@tribune/protocol';
import type { RequestBudget } from './request-budget';

/** The state that a client agent asks its servers for, within its budget of requests. */
export function askedState(state: StateApi, budget: RequestBudget): StateApi {
  const ask = async <T>(request: () => T | Promise<T>): Promise<T> => {
    const allowed = budget.take();
    if (allowed) await allowed;
    try {
      return await request();
    } catch (error) {
      budget.countFailure();
      throw error;
    }
  };
  return {
    propose: (command, token, origin) => ask(() => state.propose(command, token, origin)),
    readFence: () => ask(() => state.readFence()),
    feed: (signal, token) => state.feed(signal, token),
    status: () => state.status(),
    raftConfiguration: () => ask(() => state.raftConfiguration()),
    terms: () => ask(() => state.terms()),
    removePeer: (peer, token) => ask(() => state.removePeer(peer, token)),
    transferLeadership: (id, token) => ask(() => state.transferLeadership(id, token)),
    renewSession: (id, token) => ask(() => state.renewSession(id, token)),
    renewAndRead: (id, token, tenant) => ask(() => renewAndRead(state, id, token, tenant)),
    renewLeases: (leases, token) => ask(() => state.renewLeases(leases, token)),
    stats: () => state.stats(),
  };
}
