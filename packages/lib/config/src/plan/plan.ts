import type { PieceName } from '../schema/pieces';

/** What runs in this process, and how it reaches each neighbour. The launcher knows a layout only by its plan. */
export interface Plan {
  /** The pieces of this process. */
  readonly here: readonly PieceName[];
  /** The pieces that the agent has, wherever they run. A client agent has no consensus. */
  readonly all: readonly PieceName[];
  /** The pieces that this process starts as programs of their own, and how many of each. */
  readonly processes: Partial<Readonly<Record<PieceName, number>>>;
  readonly worker: Worker;
  /** One agent has started all programs of this node on its machine, so the other servers do not know their token. */
  readonly isFamily: boolean;

  /** Where each piece serves the others: `host:port` or `unix:/path`. */
  readonly addresses: Readonly<Record<PieceName, string>>;
  /** With access control, this gives the pieces of a server all permissions. */
  readonly token: string;
  /** With this, a program can attach only as a DNS gateway. */
  readonly gatewayToken: string;
  readonly state: StatePlan;
  /** The pieces of other programs whose metrics this process exports. */
  readonly metricsOf: readonly PieceName[];
  readonly node: NodePlan;
}

/** Several processes share the ports of one piece. At `firstAt`, the first of them serves the others' proxies. */
export interface Worker {
  readonly count: number;
  readonly index: number;
  readonly firstAt?: string | undefined;
}

export interface StatePlan {
  /** It comes from this node's `raft-core`, or from the servers that gossip knows. */
  readonly source: 'raft-core' | 'members';
  /** How much of it this process copies, unless it runs `raft-core` itself. */
  readonly copy: 'all' | 'on-demand' | 'none';
}

/** What this program is to its node. */
export interface NodePlan {
  /** Other programs attach to this one, which keeps the node's state. */
  readonly isOwner: boolean;
  readonly attaches: boolean;
  /** A replica belongs to no node, and attaches to the owner of any server. */
  readonly isReplica: boolean;
  /** Such a gateway belongs to no node either, and knows only the public API at the address of `catalog-api`. */
  readonly isPublicGateway: boolean;
  /** Where the owner listens. Only a replica has several. */
  readonly owners: readonly string[];
  /** The piece whose listener that is. The other programs of a client agent may not know it. */
  readonly ownerPiece: PieceName | undefined;
  /** What the owner's word replaces in this program's configuration. */
  readonly inherits: readonly ('identity' | 'address')[];
  /** Only one program of a node leaves the cluster at a signal, because the others can be replaced. */
  readonly leaves: boolean;
  /** `gossip` has the node's address, and passes server RPC on to `raft-core`. */
  readonly relaysRpc: boolean;
}
