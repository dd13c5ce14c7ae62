import { anySignal } from '@tribune/platform';
import type { CatalogApi, WatchOptions } from '@tribune/protocol';
import { dnsTokenOf, type AgentTokenStore } from '../composition/agent-token-store';

/** DNS goes on answering without a leader. */
const stale = <T extends WatchOptions>(options: T): T => ({ ...options, isStale: true });

/** The catalog for DNS queries, which have no tokens of their own: with `acl.tokens.dns`, else with the default token. */
export function catalogForDns(catalogFor: (token: () => string) => CatalogApi, tokens: AgentTokenStore): CatalogApi {
  const catalog = catalogFor(() => dnsTokenOf(tokens));
  let changed = new AbortController();
  const again = (): void => {
    changed.abort();
    changed = new AbortController();
  };
  tokens.follow((name) => {
    if (name === 'dns' || name === 'default') again();
  });
  // The gateway continues a watch that ends, and gets what the new token may read.
  async function* untilChange<Event>(signal: AbortSignal, open: (either: AbortSignal) => AsyncIterable<Event>) {
    const ended = new AbortController();
    try {
      yield* open(anySignal([signal, changed.signal, ended.signal]));
    } finally {
      ended.abort();
    }
  }
  const watches: Pick<CatalogApi, 'watch' | 'watchServices' | 'watchNodes'> = {
    watch: (service, options, signal) =>
      untilChange(signal, (either) => catalog.watch(service, stale(options), either)),
    watchServices: (options, signal) => untilChange(signal, (either) => catalog.watchServices(stale(options), either)),
    watchNodes: (options, signal) => untilChange(signal, (either) => catalog.watchNodes(stale(options), either)),
  };
  return Object.assign(Object.create(catalog) as CatalogApi, watches);
}
