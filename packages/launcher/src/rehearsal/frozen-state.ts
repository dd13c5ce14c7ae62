import { unavailable, type StateApi } from '@tribune/protocol';
import type { View } from '@tribune/state-store';
import { PROBED } from '../components/component-proxy';

/** Returns an interface of a part that a rehearsal does not run. All its methods reject, except those that are given. */
export function absent<Api extends object>(part: string, given: Partial<Api> = {}): Api {
  const refuse = (): Promise<never> => Promise.reject(unavailable(`a rehearsal has no ${part}`));
  return new Proxy(given, {
    get: (target, name) =>
      name in target || typeof name === 'symbol' || PROBED.test(name) ? target[name as keyof Api] : refuse,
  }) as Api;
}

/** A state that is always current and takes no writes. It has no servers, so none is chosen to dial peers or to replicate. */
export const frozenState = (view: View): StateApi =>
  absent<StateApi>('Raft', {
    readFence: () => ({ kind: 'confirmed', revision: view.revision }),
    raftConfiguration: async () => ({ servers: [], index: 0 }),
    status: () => ({
      ...{ leaderAddress: 'rehearsal', leaderId: 'rehearsal', isLeader: true, peers: [] },
      ...{ term: 1, commitIndex: view.revision, appliedIndex: view.revision, lastContactMs: 0 },
    }),
  });
