import { Resolver } from 'node:dns/promises';

/**
 * Returns a resolver for one query to an agent. A resolver that is used again shortens its timeout to the latencies that it has seen,
 * down to a second, whatever is configured.
 */
export function freshResolver(server: string, timeoutMs = 5_000): Resolver {
  const resolver = new Resolver({ timeout: timeoutMs, tries: 1 });
  resolver.setServers([server]);
  return resolver;
}
