/**
 * There are six ways to run components apart, and `planOf` turns each of them into the same kind of plan.
 *
 *   way                    this process                           its neighbours
 *   instances              starts workers for HTTP or DNS         at Unix sockets of their family
 *   layout = "processes"   starts a worker for every piece        the same
 *   pieces.owner           is the owner, or attaches to it        where the owner reports them
 *   pieces.servers         attaches to the owner of any server    the same, without a health-runner
 *   fixed addresses        attaches if both sides can             at the addresses of the configuration
 *   deprecated flags       runs one piece with given options      at the addresses of its flags
 */
import { join } from 'node:path';
import type { DecodedAgent } from '../schema/agent-fields';
import { isRepeated, PIECES, type PieceName } from '../schema/pieces';
import { byPiece, isLocal, layoutOf, targetOf, type Layout } from './layout';
import type { Listener, NodePlan, PieceOptions, Plan, Route, StatePlan, Worker } from './plan';

/** What is known about a process beyond the agent's files. */
export interface Invocation {
  readonly processes?: Plan['processes'];
  /** The program has created this for itself and its worker processes. */
  readonly family?: { readonly directory: string; readonly token: string };
  /** This process is such a worker. */
  readonly worker?: { readonly piece: PieceName } & Pick<Worker, 'count' | 'index'>;
  readonly flags?: ProgramFlags;
}

/** What the flags of `gossip.js`, `raft-core.js`, … can say, and files cannot (decision 0015). */
export interface ProgramFlags {
  readonly piece: PieceName;
  readonly options: PieceOptions;
  /** The addresses of the pieces that it uses; '' for none. */
  readonly neighbours?: Partial<Record<PieceName, string>>;
  readonly token?: string | undefined;
  /** Where it serves the others; '' for nowhere. */
  readonly listensAt?: string;
  readonly proxiesAt?: string;
  /** Whether pieces and gRPC clients use `tls.internal_rpc`, wherever they are. Servers always do. */
  readonly hasLocalTls: boolean;
  /** `catalog-api` copies only what is read, and asks servers for other datacenters. */
  readonly readsOnDemand?: boolean;
}

export function planOf(given: DecodedAgent, invocation: Invocation = {}): Plan {
  const { family, worker, flags } = invocation;
  const processes = worker ? {} : (invocation.processes ?? {});
  const ofFiles = layoutOf(given);
  const layout = invoked(ofFiles, invocation);
  const { all, addresses, role, hasFixedAddresses } = layout;
  const here = family ? layout.here.filter((name) => !processes[name]) : layout.here;
  // A worker leaves the other programs to the process that has started it.
  const others = worker ? [] : all.filter((name) => !layout.here.includes(name));
  const token = flags?.token ?? (given.pieces.token || (family?.token ?? ''));
  const { token: gatewayToken, other_addresses: otherGateways } = given.pieces['dns-gateway'];
  const listens = flags ? !!flags.listensAt : role === 'owner' || (role !== 'replica' && here.length < all.length);
  return {
    ...{ here, all, processes, addresses, token, gatewayToken },
    worker: workerOf(invocation),
    options: flags?.options ?? {},
    routes: byPiece((name) => (worker && ofFiles.role !== 'whole' ? 'inherited' : routeTo(name, layout))),
    tls: flags ? (flags.hasLocalTls ? 'all' : 'none') : 'remote',
    state: stateOf(given, { ...layout, here }, invocation),
    ...(flags && { proxiesAt: flags.proxiesAt ?? '' }),
    metricsOf: layout.here.includes('catalog-api') && !flags && role !== 'replica' ? others : [],
    listeners: listens ? Object.fromEntries(here.map((name) => [name, listenerOf(name, layout, token, flags)])) : {},
    node: nodeOf(given, layout),
    ...(hasFixedAddresses &&
      others.length > 0 && { fixed: { pieces: others, otherGateways: otherGateways.map(targetOf) } }),
  };
}

/** Nothing attaches to a worker or to a program with flags, and they attach to nothing. */
function invoked(layout: Layout, { family, worker, flags }: Invocation): Layout {
  if (flags) {
    const { piece, neighbours = {} } = flags;
    const all = PIECES.filter((name) => name === piece || neighbours[name]);
    return { ...layout, here: [piece], all, addresses: byPiece((name) => neighbours[name] || layout.addresses[name]) };
  }
  // Other programs know only the addresses of the configuration.
  const isPrivate = family && layout.here.length === layout.all.length;
  const addresses = isPrivate ? byPiece((name) => socketIn(family.directory, name)) : layout.addresses;
  return { ...layout, addresses, ...(worker && { role: 'whole', here: [worker.piece] }) };
}

const socketIn = (directory: string, name: string): string => `unix:${join(directory, `${name}.sock`)}`;

function workerOf({ family, worker }: Invocation): Worker {
  if (!family || !worker) return { count: 1, index: 0 };
  const { piece, count, index } = worker;
  return {
    count,
    index,
    firstAt: piece === 'catalog-api' && count > 1 ? socketIn(family.directory, 'proxies') : undefined,
  };
}

function routeTo(name: PieceName, { role, hasFixedAddresses }: Layout): Route {
  if (role === 'whole') return 'direct';
  if (hasFixedAddresses) return isRepeated(name) ? 'preferred' : 'fixed';
  return role === 'replica' && name === 'health-runner' ? 'none' : 'reported';
}

function stateOf({ server }: DecodedAgent, layout: Layout, { worker, flags }: Invocation): StatePlan {
  const has = (name: PieceName): boolean => layout.here.includes(name);
  if (!server) {
    const isUnused = layout.role === 'component' && layout.here.join() === 'gossip';
    return { source: 'members', copy: isUnused ? 'none' : 'on-demand' };
  }
  const source = flags ? 'rpc-ports' : 'raft-core';
  if (has('catalog-api')) return { source, copy: flags?.readsOnDemand ? 'on-demand' : 'all' };
  // DNS reads only the switch for tenants, and answers without it. With fixed addresses it may know only the public API.
  const isRead = has('health-runner') || (has('dns-gateway') && (worker !== undefined || !layout.hasFixedAddresses));
  return { source, copy: isRead ? 'on-demand' : 'none' };
}

function listenerOf(name: PieceName, layout: Layout, token: string, flags: ProgramFlags | undefined): Listener {
  const { hasFixedAddresses } = layout;
  const address = layout.addresses[name];
  return {
    ...(flags?.listensAt && { bind: flags.listensAt }),
    isOneOfMany: /^0\.0\.0\.0:|:0$/.test(address) || (hasFixedAddresses && isRepeated(name) && !isLocal(address)),
    control: flags ? 'none' : hasFixedAddresses ? 'all' : 'metrics',
    // Earlier versions send no token, and a server without one has no ACLs to protect.
    guarded: !hasFixedAddresses ? 'all' : token === '' ? 'none' : 'http',
  };
}

function nodeOf(given: DecodedAgent, { role, here, owners, ownerPiece, hasFixedAddresses }: Layout): NodePlan {
  // `health-runner` registers the node, whose address is that of `gossip`.
  const lacksAddress = here.includes('health-runner') && !here.includes('gossip') && given.advertise_addr === '';
  const inherits: NodePlan['inherits'] = hasFixedAddresses
    ? ['id']
    : ['id', 'name', ...(lacksAddress ? (['address'] as const) : [])];
  return {
    ...{ owners, ownerPiece },
    isOwner: role === 'owner',
    attaches: role === 'component' || role === 'replica',
    isReplica: role === 'replica',
    inherits: role === 'component' ? inherits : [],
    leaves: hasFixedAddresses ? here.includes('gossip') : role === 'owner',
    relaysRpc: role === 'component' && given.server && here.includes('gossip'),
  };
}
