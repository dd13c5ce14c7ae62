import { ReplicaError } from '@tribune/replica';
import type { DataPlane } from '../composition/composition';

/**
 * The data plane for requests of users: they fail at once while the agent knows no server, as in Consul. The agent's own work
 * uses the original, which waits for a server.
 */
export function failWithoutServers(
  { state, journal, authority, view }: DataPlane,
  hasServers: () => boolean,
): DataPlane {
  const renewals = ['renewSession', 'renewAndRead', 'renewLeases'] as const;
  const questions = ['propose', 'readFence', 'readKey', 'status', 'raftConfiguration', 'terms', ...renewals] as const;
  const changes = ['removePeer', 'transferLeadership'] as const;
  return {
    state: checked(state, [...questions, ...changes], hasServers),
    journal: checked(journal, ['read'], hasServers),
    authority,
    view: checked(view, ['withTopics'], hasServers),
  };
}

/** The same object, except that the named methods reject while there is no server. */
function checked<T extends object>(target: T, names: readonly (keyof T)[], hasServers: () => boolean): T {
  const methods = new Map<keyof T, unknown>();
  const methodOf = (name: keyof T, value: (...args: unknown[]) => unknown): unknown => {
    const method = value.bind(target);
    if (!names.includes(name)) return method;
    return (...args: unknown[]) => (hasServers() ? method(...args) : Promise.reject(noServer()));
  };
  return new Proxy(target, {
    get(_, key) {
      const name = key as keyof T;
      const value = target[name];
      if (typeof value !== 'function') return value;
      if (!methods.has(name)) methods.set(name, methodOf(name, value as (...args: unknown[]) => unknown));
      return methods.get(name);
    },
  });
}

const noServer = (): ReplicaError => new ReplicaError({ code: 'REPLICA_UNREACHABLE' }, 'no server is known');
