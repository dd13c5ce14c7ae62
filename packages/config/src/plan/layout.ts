import { isIP } from 'node:net';
import { joinHostPort, splitHostPort } from '@tribune/platform';
import { isConnectEnabled } from '../build/certificate-authority';
import type { DecodedAgent } from '../schema/agent-fields';
import { defaultAddressOf, isRepeated, PIECE_PORTS, PIECES, type PieceName } from '../schema/pieces';

/** How the files place a program. Only this directory asks. */
export interface Layout {
  /** The pieces of this program, including those of its worker processes. */
  readonly here: readonly PieceName[];
  readonly all: readonly PieceName[];
  /** Nothing attaches to a `whole` program. A `component` attaches to its node's `owner`, and a `replica` to that of any server. */
  readonly role: 'whole' | 'owner' | 'component' | 'replica';
  readonly owners: readonly string[];
  readonly ownerPiece: PieceName | undefined;
  /** Without `pieces.owner` and `pieces.servers`, the pieces find each other at `addresses`. */
  readonly hasFixedAddresses: boolean;
  readonly addresses: Readonly<Record<PieceName, string>>;
}

export function layoutOf(given: DecodedAgent): Layout {
  const { run, owner, servers } = given.pieces;
  const all = PIECES.filter((name) => given.server || name !== 'raft-core');
  const here = run.length === 0 ? all : all.filter((name) => run.includes(name));
  const hasFixedAddresses = owner === '' && servers.length === 0;
  const ownerPiece = ownerPieceOf(given, here, hasFixedAddresses);
  const isWhole = hasFixedAddresses && here.length === all.length;
  const role = isWhole ? 'whole' : roleOf(given, here, ownerPiece);
  const named = hasFixedAddresses ? [given.pieces[ownerPiece!].address] : servers.length > 0 ? servers : [owner];
  const owners = named.map(targetOf);
  const addresses = byPiece((name) => {
    const { address } = given.pieces[name];
    if (name === ownerPiece) return owners[0]!;
    if (hasFixedAddresses || address !== defaultAddressOf(name)) return targetOf(address);
    // The component reports where it listens, so any number of them can share a machine with their owner.
    return isLocal(owners[0]!) ? '127.0.0.1:0' : joinHostPort('0.0.0.0', PIECE_PORTS[name]);
  });
  return { here, all, role, owners, ownerPiece, hasFixedAddresses, addresses };
}

export const byPiece = <T>(valueOf: (name: PieceName) => T): Record<PieceName, T> =>
  Object.fromEntries(PIECES.map((name) => [name, valueOf(name)])) as Record<PieceName, T>;

/** Whether this program needs a `data_dir` for the node's state. */
export const keepsState = (given: DecodedAgent): boolean => ['whole', 'owner'].includes(layoutOf(given).role);

/** Whether this server can issue the certificate of its own gRPC port, which its peers connect to. */
export const canServePeers = (given: DecodedAgent): boolean =>
  given.server && given.layout === 'inline' && isConnectEnabled(given);

function ownerPieceOf(given: DecodedAgent, here: readonly PieceName[], isFixed: boolean): PieceName | undefined {
  if (given.server) return 'raft-core';
  // With fixed addresses, all components of a client agent may have a `data_dir`.
  if (isFixed) return 'gossip';
  return given.data_dir === '' ? undefined : here[0];
}

function roleOf(
  { pieces }: DecodedAgent,
  here: readonly PieceName[],
  ownerPiece: PieceName | undefined,
): Layout['role'] {
  if (pieces.servers.length > 0 && here.every(isRepeated)) return 'replica';
  return ownerPiece && here.includes(ownerPiece) ? 'owner' : 'component';
}

/** gRPC writes Unix sockets so. */
export const targetOf = (address: string): string => address.replace(/^unix:\/\//, 'unix:');

/** Whether nobody on another machine reaches it. */
export function isLocal(target: string): boolean {
  if (target.startsWith('unix:')) return true;
  const { host } = splitHostPort(target)!;
  return host === 'localhost' || host === '::1' || (isIP(host) === 4 && host.startsWith('127.'));
}
