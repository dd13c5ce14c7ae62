import { availableParallelism } from 'node:os';
import { isIP } from 'node:net';
import { splitHostPort } from '@tribune/platform';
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
    processes: Object.fromEntries([
      ...(given.layout === 'processes' ? here.map((name) => [name, 1]) : []),
      ...REPEATED_PIECES.filter((name) => here.includes(name))
        .map((name) => [name, countOf(pieces[name].instances)] as const)
        .filter(([, count]) => count > 1),
    ]),
    worker: { count: 1, index: 0 },
  };
}

/**
 * Half of the processors: consensus, gossip and checks need one, and so do the programs for which the agent works. A machine with
 * two or three needs no further process.
 */
const countOf = (instances: number | 'auto'): number =>
  instances === 'auto' ? Math.max(1, Math.floor(availableParallelism() / 2)) : instances;

/** gRPC writes Unix sockets so. */
const targetOf = (address: string): string => address.replace(/^unix:\/\//, 'unix:');

/** Whether nobody on another machine reaches it. */
export function isLocal(target: string): boolean {
  if (target.startsWith('unix:')) return true;
  const { host } = splitHostPort(target)!;
  return host === 'localhost' || host === '::1' || (isIP(host) === 4 && host.startsWith('127.'));
}
