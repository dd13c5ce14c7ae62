import { availableParallelism } from 'node:os';
import { isIP } from 'node:net';
import { splitHostPort } from '@tribune/platform';
import { memoryLimitBytes } from '@tribune/platform/memory-limit';
import type { PiecesConfig } from '../agent-config';
import type { DecodedAgent } from '../schema/agent-fields';
import { PIECES, REPEATED_PIECES, type PieceName } from '../schema/pieces';
import type { Report } from './addresses';

/** Which pieces run here, where the others are, and how often some of them run. */
export function buildPieces(given: DecodedAgent, report: Report): PiecesConfig {
  const { pieces } = given;
  const all = PIECES.filter((name) => given.server || name !== 'raft-core');
  const asked = pieces.run as readonly PieceName[];
  if (!given.server && asked.includes('raft-core')) report('pieces.run', "raft-core requires 'server = true'");
  const here = asked.length === 0 ? all : all.filter((name) => asked.includes(name));
  const usesState = here.some((name) => name !== 'gossip' && name !== 'dns-gateway');
  const isDivided = here.length < all.length && usesState;
  if (isDivided && given.server && given.acl.enabled && pieces.token === '')
    report(
      'pieces.token',
      'is required with acl.enabled: a long random string, the same for all components of a server',
    );
  return {
    here,
    all,
    token: pieces.token,
    addresses: Object.fromEntries(PIECES.map((name) => [name, targetOf(pieces[name].address)])) as Readonly<
      Record<PieceName, string>
    >,
    otherGateways: pieces['dns-gateway'].other_addresses.map(targetOf),
    processes: processesOf(given, here),
    worker: { count: 1, index: 0 },
  };
}

/** A worker needs about this much memory under load, with the replica of a small catalog. */
const WORKER_BYTES = 128 << 20;

function processesOf({ layout, pieces }: DecodedAgent, here: readonly PieceName[]): PiecesConfig['processes'] {
  const counts = new Map<PieceName, number | 'auto'>(layout === 'processes' ? here.map((name) => [name, 1]) : []);
  for (const name of REPEATED_PIECES)
    if (here.includes(name) && pieces[name].instances !== 1) counts.set(name, pieces[name].instances);
  const auto = autoCount([...counts.values()]);
  const resolved = [...counts].map(([name, count]) => [name, count === 'auto' ? auto : count] as const);
  return Object.fromEntries(resolved.filter(([, count]) => count > 1 || layout === 'processes'));
}

/**
 * Returns what `auto` means among these numbers of processes. It takes half of the cores, because consensus, gossip, checks and
 * the applications need the others. All workers together get half of the memory limit, because the data may fill the other half.
 */
export function autoCount(
  counts: readonly (number | 'auto')[],
  cores: number = availableParallelism(),
  limitBytes: number = memoryLimitBytes(),
): number {
  const fixed = counts.filter((count) => count !== 'auto');
  const room = limitBytes / 2 / WORKER_BYTES - fixed.reduce((sum, count) => sum + count, 0);
  return Math.max(1, Math.floor(Math.min(cores / 2, room / Math.max(1, counts.length - fixed.length))));
}

/** gRPC writes Unix sockets so. */
const targetOf = (address: string): string => address.replace(/^unix:\/\//, 'unix:');

/** Whether nobody on another machine reaches it. */
export function isLocal(target: string): boolean {
  if (target.startsWith('unix:')) return true;
  const { host } = splitHostPort(target)!;
  return host === 'localhost' || host === '::1' || (isIP(host) === 4 && host.startsWith('127.'));
}
