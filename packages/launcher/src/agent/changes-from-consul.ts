import { isDeepStrictEqual } from 'node:util';
import { loadConfig, valueAt, type AgentConfig, type Flags } from '@tribune/config';
import { ipVersion } from '@tribune/platform';

/** A default that differs from Consul's. */
interface ChangedDefault {
  readonly key: string;
  readonly consul: string | number;
  readonly effect: string;
  readonly isForServers?: boolean;
}

/** These are the keys in the table "Defaults" of the compatibility page that matter to every running cluster. */
const CHANGED_DEFAULTS: readonly ChangedDefault[] = [
  {
    key: 'performance.raft_multiplier',
    consul: 5,
    effect: 'is 1, so a server that stalls for a second loses its leadership',
    isForServers: true,
  },
  { key: 'http_config.read_header_timeout', consul: '10s', effect: 'is 30s' },
  { key: 'http_config.write_timeout', consul: '15m', effect: 'is 60s, and counts only time without progress' },
  { key: 'http_config.idle_timeout', consul: '120s', effect: 'is unlimited' },
  { key: 'limits.http_max_request_body_size', consul: 524_288, effect: 'is 1 MiB' },
];

/** Names the defaults that change for an agent of Consul, unless its files set the key. */
export function changedDefaults(flags: Flags, { keys }: AgentConfig): readonly string[] {
  const below: Record<string, Record<string, unknown>> = {};
  for (const { key, consul } of CHANGED_DEFAULTS) {
    const [group, name] = key.split('.') as [string, string];
    (below[group] ??= {})[name] = consul;
  }
  // Received settings rank below the files, so they apply exactly where a default would.
  const asInConsul = loadConfig(flags, undefined, JSON.stringify(below)).keys;
  const isChanged = (path: readonly string[]): boolean =>
    !isDeepStrictEqual(valueAt(keys, path), valueAt(asInConsul, path));
  return CHANGED_DEFAULTS.filter(
    ({ key, isForServers }) => (keys.server || !isForServers) && isChanged(key.split('.')),
  ).map(({ key, consul, effect }) => `the default of ${key} ${effect}; Consul's is ${consul}`);
}

/** Since version 1.22, Consul takes the family of its mesh addresses from `bind_addr`. */
export function changedMeshFamily({ bindHost, advertiseHost, keys }: AgentConfig): readonly string[] {
  const [bound, advertised] = [ipVersion(bindHost), ipVersion(advertiseHost)];
  if (bound === advertised || keys.connect.address_family !== '') return [];
  return [
    `proxies get IPv${advertised} loopback and virtual addresses, like the advertised address; ` +
      `connect.address_family = "ipv${bound}" keeps those of Consul 1.22 and later`,
  ];
}
