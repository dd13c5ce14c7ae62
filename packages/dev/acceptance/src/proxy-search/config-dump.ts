/** The resources that Envoy has got over xDS, as JSON by kind and name. */
export type Configuration = ReadonlyMap<string, string>;

interface Listed {
  readonly name?: string;
  readonly cluster?: { readonly name: string };
  readonly route_config?: { readonly name: string };
  readonly endpoint_config?: { readonly cluster_name: string };
  readonly active_state?: object;
}

/** These differ between two correct proxies. The traffic shows whether a certificate is valid. */
const INCIDENTAL = new Set(['last_updated', 'version_info', 'error_state', 'draining_state', 'tls_certificate']);

/** Reads the response to `/config_dump?include_eds`. */
export function configurationIn(dump: string): Configuration {
  const { configs } = JSON.parse(dump) as { configs: readonly Record<string, readonly Listed[]>[] };
  const lists = configs.flatMap((config) => Object.entries(config)).filter(([kind]) => kind.startsWith('dynamic_'));
  return new Map(
    lists.flatMap(([kind, list]) =>
      list
        .filter((one) => kind !== 'dynamic_listeners' || one.active_state)
        .map((one) => [`${kind} ${nameOf(one)}`, JSON.stringify(one, canonical)] as const),
    ),
  );
}

const nameOf = (one: Listed): string | undefined =>
  one.name ?? one.cluster?.name ?? one.route_config?.name ?? one.endpoint_config?.cluster_name;

function canonical(key: string, value: unknown): unknown {
  if (INCIDENTAL.has(key)) return undefined;
  if (key === 'lb_endpoints') return (value as object[]).map((one) => JSON.stringify(one, canonical)).sort();
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => a.localeCompare(b)));
}

export function differences(before: Configuration, after: Configuration): readonly string[] {
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((name) => before.get(name) !== after.get(name))
    .map((name) => `${name}: ${contrast(before.get(name) ?? 'nothing', after.get(name) ?? 'nothing')}`);
}

function contrast(before: string, after: string): string {
  let at = 0;
  while (before[at] === after[at]) at++;
  return [before, after].map((text) => text.slice(Math.max(0, at - 40), at + 80)).join(' became ');
}
