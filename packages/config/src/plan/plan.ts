import type { CatalogApiSettings } from '@tribune/catalog-api';
import type { DnsGatewayOptions } from '@tribune/dns-gateway';
import type { GossipOptions } from '@tribune/gossip';
import type { HealthRunnerOptions } from '@tribune/health-runner';
import type { RaftServerOptions } from '@tribune/raft-core';
import type { PieceName } from '../schema/pieces';

/** What runs in this process, and how it reaches each neighbour. The launcher knows a layout only by its plan. */
export interface Plan {
  /** The pieces of this process. */
  readonly here: readonly PieceName[];
  /** The pieces that the agent has, wherever they run. A client agent has no consensus. */
  readonly all: readonly PieceName[];
  /** The pieces that this process starts as worker processes, and how many of each. */
  readonly processes: Partial<Readonly<Record<PieceName, number>>>;
  readonly worker: Worker;
  /** A piece that is given its options here takes none from the configuration. */
  readonly options: PieceOptions;

  /** Where each piece serves the others: `host:port` or `unix:/path`. */
  readonly addresses: Readonly<Record<PieceName, string>>;
  readonly routes: Readonly<Record<PieceName, Route>>;
  /** Which connections between pieces use `tls.internal_rpc`. */
  readonly tls: 'remote' | 'all' | 'none';
  /** With access control, this gives the pieces of a server all permissions. */
  readonly token: string;
  /** With this, a program can attach only as a DNS gateway. */
  readonly gatewayToken: string;
  readonly state: StatePlan;
  /** Who configures Envoy proxies instead of `raft-core`; '' for nobody. */
  readonly proxiesAt?: string;
  /** The pieces of other programs whose metrics this process exports. */
  readonly metricsOf: readonly PieceName[];

  readonly listeners: Partial<Readonly<Record<PieceName, Listener>>>;
  readonly node: NodePlan;
  /** Only `launcher/src/legacy` serves these neighbours, which may be of versions that do not attach. */
  readonly fixed?: FixedNeighbours;
}

/** Several processes share the ports of one piece. At `firstAt`, the first of them serves the others' proxies. */
export interface Worker {
  readonly count: number;
  readonly index: number;
  readonly firstAt?: string | undefined;
}

export interface PieceOptions {
  readonly gossip?: GossipOptions;
  readonly 'raft-core'?: RaftServerOptions;
  readonly 'health-runner'?: HealthRunnerOptions;
  readonly 'catalog-api'?: CatalogApiSettings;
  readonly 'dns-gateway'?: DnsGatewayOptions;
}

/**
 * How a piece in another process is found.
 *
 * - `direct`: at its address, by a plain channel.
 * - `fixed`: at its address, where programs of this node come and go.
 * - `preferred`: at its address, or else where the owner reports an instance.
 * - `reported`: only where the owner reports it. Requests wait for its replacement.
 * - `inherited`: where the program that has started this worker calls it.
 * - `none`: this program has no such neighbour.
 */
export type Route = 'direct' | 'fixed' | 'preferred' | 'reported' | 'inherited' | 'none';

export interface StatePlan {
  /** It comes from this node's `raft-core`, from the RPC ports at its address, or from the servers that gossip knows. */
  readonly source: 'raft-core' | 'rpc-ports' | 'members';
  /** How much of it this process copies, unless it runs `raft-core` itself. */
  readonly copy: 'all' | 'on-demand' | 'none';
}

/** Where a piece serves those in other processes. */
export interface Listener {
  /** @default its address, as this machine has it */
  readonly bind?: string;
  /** Its address does not name this instance alone, so it reports where it listens. */
  readonly isOneOfMany: boolean;
  /** What a caller may do through `control.v1`. A listener without that service has reflection. */
  readonly control: 'all' | 'metrics' | 'none';
  /** Which of the services that know no ACLs demand `token`. */
  readonly guarded: 'all' | 'http' | 'none';
}

/** What this program is to its node. */
export interface NodePlan {
  /** Other programs attach to this one, which keeps the node's state. */
  readonly isOwner: boolean;
  readonly attaches: boolean;
  /** A replica belongs to no node, and attaches to the owner of any server. */
  readonly isReplica: boolean;
  /** Where the owner listens. Only a replica has several. */
  readonly owners: readonly string[];
  /** The piece whose listener that is. The other programs of a client agent may not know it. */
  readonly ownerPiece: PieceName | undefined;
  /** What the owner's word replaces in this program's configuration. */
  readonly inherits: readonly ('id' | 'name' | 'address')[];
  /** Only one program of a node leaves the cluster at a signal, because the others can be replaced. */
  readonly leaves: boolean;
  /** `gossip` has the node's address, and passes server RPC on to `raft-core`. */
  readonly relaysRpc: boolean;
}

export interface FixedNeighbours {
  /** The pieces of other programs. */
  readonly pieces: readonly PieceName[];
  /** The addresses of further DNS gateways. */
  readonly otherGateways: readonly string[];
}
