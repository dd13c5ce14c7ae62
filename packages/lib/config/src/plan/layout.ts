import { isIP } from 'node:net';
import { joinHostPort, splitHostPort } from '@tribune/platform';
import { isConnectEnabled } from '../build/certificate-authority';
import type { DecodedAgent } from '../schema/agent-fields';
import { isRepeated, PIECE_PORTS, PIECES, type PieceName } from '../schema/pieces';

/** How the files place a program. Only this directory asks. */
export interface Layout {
  /** The pieces of this program, including those of its worker processes. */
  readonly here: readonly PieceName[];
  readonly all: readonly PieceName[];
  /**
   * Nothing attaches to a `whole` program. A `component` attaches to its node's `owner`, and a `replica` to that of any server. A
   * `gateway` knows only the public API.
   */
  readonly role: 'whole' | 'owner' | 'component' | 'replica' | 'gateway';
  readonly owners: readonly string[];
  readonly ownerPiece: PieceName | undefined;
  readonly addresses: Readonly<Record<PieceName, string>>;
}

/** No piece of a whole agent is called at an address, and its server RPC is on its own machine. */
const NO_ADDRESS = '127.0.0.1:0';

export function layoutOf(given: DecodedAgent): Layout {
  const { run, owner, servers, 'catalog-api': api } = given.pieces;
  const all = PIECES.filter((name) => given.server || name !== 'raft-core');
  const here = run.length === 0 ? all : all.filter((name) => run.includes(name));
  const owners = (servers.length > 0 ? servers : owner === '' ? [] : [owner]).map(targetOf);
  if (owners.length === 0) {
    const isGateway = here.join() === 'dns-gateway' && api.address !== '';
    const role = isGateway ? 'gateway' : here.length === all.length ? 'whole' : 'component';
    const addresses = byPiece((name) => (isGateway && name === 'catalog-api' ? targetOf(api.address) : NO_ADDRESS));
    return { here, all, role, owners, ownerPiece: undefined, addresses };
  }
  const ownerPiece = given.server ? 'raft-core' : given.data_dir === '' ? undefined : here[0];
  const addresses = byPiece((name) => {
    const { address } = given.pieces[name];
    if (name === ownerPiece) return owners[0]!;
    if (address !== '') return targetOf(address);
    // The component reports where it listens, so any number of them can share a machine with their owner.
    return isLocal(owners[0]!) ? '127.0.0.1:0' : joinHostPort('0.0.0.0', PIECE_PORTS[name]);
  });
  return { here, all, role: roleOf(given, here, ownerPiece), owners, ownerPiece, addresses };
}

export const byPiece = <T>(valueOf: (name: PieceName) => T): Record<PieceName, T> =>
  Object.fromEntries(PIECES.map((name) => [name, valueOf(name)])) as Record<PieceName, T>;

/** Whether this program needs a `data_dir` for the node's state. */
export const keepsState = (given: DecodedAgent): boolean => ['whole', 'owner'].includes(layoutOf(given).role);

/** Whether this server can issue the certificate of its own gRPC port, which its peers connect to. */
export const canServePeers = (given: DecodedAgent): boolean =>
  given.server && given.layout === 'inline' && isConnectEnabled(given);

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
