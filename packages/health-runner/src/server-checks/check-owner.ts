import { crc32 } from 'node:zlib';
import { CONSUL_SERVICE_NAME, SERF_HEALTH_CHECK_ID, type ServiceInstance } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';

/** Nodes of the servers that are alive, as the catalog says: so all servers agree, except for moments. */
export const aliveServers = (
  { services, checks }: ReadTables,
  isWanted: (server: ServiceInstance) => boolean = () => true,
): readonly string[] =>
  services
    .named(CONSUL_SERVICE_NAME)
    .filter(isWanted)
    .map(({ node }) => node)
    .filter((node) => checks.get(node, SERF_HEALTH_CHECK_ID)?.status === 'passing');

/**
 * The server that runs a check, by rendezvous hashing: each gets the same share, and when one fails, only its own checks
 * move. Undefined without servers.
 */
export function ownerOf(checkId: string, servers: readonly string[]): string | undefined {
  let owner: string | undefined;
  let highest = -1;
  for (const server of servers) {
    const weight = mixed(crc32(`${server}\0${checkId}`));
    if (weight > highest) [owner, highest] = [server, weight];
  }
  return owner;
}

/** CRC-32 is linear: without this, the names of the servers alone would decide between them. */
function mixed(hash: number): number {
  let word = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  word = Math.imul(word ^ (word >>> 13), 0xc2b2ae35);
  return (word ^ (word >>> 16)) >>> 0;
}
