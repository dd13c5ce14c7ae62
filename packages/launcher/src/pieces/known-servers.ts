import { noServer } from '@tribune/replica';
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
  const questions = ['propose', 'readFence', 'status', 'raftConfiguration', 'terms', ...renewals] as const;
  const changes = ['removePeer', 'transferLeadership'] as const;
  return {
    state: checked(state, [...questions, ...changes], hasServers),
    journal: checked(journal, ['read'], hasServers),
    authority,
    view: checked(view, ['withTopics'], hasServers),
  };
}

/** The same object, except that the named methods reject while there is no server. A `Proxy` would slow down every request. */
function checked<T extends object>(target: T, names: readonly (keyof T)[], hasServers: () => boolean): T {
  const describe = (name: keyof T): PropertyDescriptor => {
    const value = target[name];
    if (typeof value !== 'function') return { get: () => target[name] };
    const method = value.bind(target) as (...args: unknown[]) => unknown;
    if (!names.includes(name)) return { value: method };
    return { value: (...args: unknown[]) => (hasServers() ? method(...args) : Promise.reject(noServer())) };
  };
  const members = membersOf(target).map((name) => [name, { ...describe(name as keyof T), enumerable: true }] as const);
  return Object.create(Object.prototype, Object.fromEntries(members)) as T;
}

const membersOf = (object: object | null): string[] =>
  object === null || object === Object.prototype
    ? []
    : [...Object.getOwnPropertyNames(object), ...membersOf(Object.getPrototypeOf(object) as object | null)];
