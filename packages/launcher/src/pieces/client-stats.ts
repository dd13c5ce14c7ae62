import type { StateApi } from '@tribune/protocol';

/** A client agent reports only what it knows itself, as Consul's does. Scripts find the leader by `leader` and `state` in `consul info`. */
export function withClientStats<T extends StateApi>(state: T, hasAcls: boolean, serverCount: () => number): T {
  const stats: StateApi['stats'] = async () => ({
    consul: { acl: hasAcls ? 'enabled' : 'disabled', known_servers: String(serverCount()), server: 'false' },
  });
  return Object.assign(Object.create(state) as T, { stats });
}
