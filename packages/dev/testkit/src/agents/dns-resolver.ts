import { Resolver } from 'node:dns/promises';

/**
 * Returns a resolver for one query to an agent. A resolver that is used again shortens its timeout to the latencies that it has seen,
 * down to a second, whatever is configured.
 */
export function freshResolver(server: string, timeoutMs = 5_000): Resolver {
  // Without `maxTimeout`, which Node has from version 24.5, no timeout is longer than five seconds.
  const options = { timeout: timeoutMs, maxTimeout: timeoutMs, tries: 1 };
  const resolver = new Resolver(options);
  resolver.setServers([server]);
  return resolver;
}
