/**
 * A program runs the whole agent, or it has one of these places. `planOf` turns each of them into the same kind of plan.
 *
 *   setting                      this program                             its neighbours
 *   pieces.owner                 is the owner, or attaches to it          where the owner reports them
 *   pieces.servers               attaches to the owner of any server      the same, without a health-runner
 *   pieces.catalog-api.address   is a DNS gateway without a node          the public API at that address
 *
 * With `layout = "processes"` or `instances`, an agent starts programs of the first kind itself, and is their family's head.
 */
import { join } from 'node:path';
import type { DecodedAgent } from '../schema/agent-fields';
import type { PieceName } from '../schema/pieces';
import { byPiece, layoutOf, type Layout } from './layout';
import type { NodePlan, Plan, StatePlan, Worker } from './plan';

/** What is known about a process beyond the agent's files. */
export interface Invocation {
  readonly processes?: Plan['processes'];
  /** The agent has created this for itself and the programs that it starts. */
  readonly family?: { readonly directory: string; readonly token: string };
  /** This process is such a program. */
  readonly worker?: { readonly piece: PieceName } & Pick<Worker, 'count' | 'index'>;
}

export function planOf(given: DecodedAgent, invocation: Invocation = {}): Plan {
  const { family, worker, processes = {} } = invocation;
  const layout = inFamily(layoutOf(given), invocation);
  const { here, all, addresses, role } = layout;
  // The head of a family merges the metrics of all its processes.
  const exportsOthers = here.includes('catalog-api') && role !== 'replica' && !family;
  return {
    here,
    all,
    addresses,
    processes: worker ? {} : processes,
    worker: workerOf(invocation),
    isFamily: family !== undefined,
    token: given.pieces.token || (family?.token ?? ''),
    gatewayToken: given.pieces['dns-gateway'].token,
    state: stateOf(given, layout),
    metricsOf: exportsOthers ? all.filter((name) => !here.includes(name)) : [],
    node: nodeOf(given, layout, family !== undefined),
  };
}

/** The programs of a family meet at Unix sockets in a directory that nobody else can enter. */
function inFamily(layout: Layout, { family, worker, processes = {} }: Invocation): Layout {
  if (!family) return layout;
  const ownerPiece = layout.all.includes('raft-core') ? 'raft-core' : 'gossip';
  const here = worker ? [worker.piece] : layout.all.filter((name) => !processes[name]);
  const addresses = byPiece((name) => socketIn(family.directory, name));
  const role = here.includes(ownerPiece) ? 'owner' : 'component';
  return { all: layout.all, here, role, ownerPiece, owners: [addresses[ownerPiece]], addresses };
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

function stateOf({ server }: DecodedAgent, { role, here }: Layout): StatePlan {
  if (role === 'gateway') return { source: 'raft-core', copy: 'none' };
  const isUnused = role === 'component' && here.join() === 'gossip';
  if (!server) return { source: 'members', copy: isUnused ? 'none' : 'on-demand' };
  return { source: 'raft-core', copy: here.includes('catalog-api') ? 'all' : isUnused ? 'none' : 'on-demand' };
}

function nodeOf(given: DecodedAgent, { role, here, owners, ownerPiece }: Layout, isFamily: boolean): NodePlan {
  // The programs of a family share the configuration and the address of their head.
  const isApart = role === 'component' && !isFamily;
  // `health-runner` registers the node, whose address is that of `gossip`.
  const lacksAddress = here.includes('health-runner') && !here.includes('gossip') && given.advertise_addr === '';
  return {
    owners,
    ownerPiece,
    isOwner: role === 'owner',
    attaches: role === 'component' || role === 'replica',
    isReplica: role === 'replica',
    isPublicGateway: role === 'gateway',
    inherits: isApart ? ['identity', ...(lacksAddress ? (['address'] as const) : [])] : [],
    leaves: role === 'whole' || role === 'owner',
    relaysRpc: isApart && given.server && here.includes('gossip'),
  };
}
