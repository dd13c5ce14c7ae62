import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { FarConnection } from '@tribune/gossip';
import type {
  AgentApi,
  CatalogApi,
  DnsApi,
  GrpcServer,
  MembershipApi,
  OperatorResult,
  Pool,
  PublicClient,
} from '@tribune/protocol';
import type { ServerStanding } from '@tribune/raft-core';
import type { ClientPlane, DataPlane, Listening, ReloadStep } from '../composition/composition';
import type { Component } from '../components/component';

/** A service of the agent. Whether it runs in this process or in another one, the others see the same interface. */
export interface Piece {
  /** What runs of it in this process, in the order of the start. */
  readonly components: readonly Component[];
  /** Adds what it provides to a listener for pieces in other processes. The returned function ends what would hold up its end. */
  serve?(grpc: GrpcServer): (() => void) | void;
  readonly reload?: ReloadStep;
  /** Whether a front end of this process reads the catalog from this piece, and cannot reach it now. */
  isCutOff?(): boolean;
  /** Whether that front end has already read from this piece, and would keep answering from memory. */
  hasBeenRead?(): boolean;
  /** After the components have stopped. */
  close?(): void;
}

export interface GossipPiece extends Piece {
  readonly membership: MembershipApi;
  /** Undefined: it is not in that pool. */
  port(pool: Pool): number | undefined;
  /** Takes a connection of a server of another datacenter. */
  accept(socket: Socket, kind: FarConnection): void;
}

/** The state: on a server that of `raft-core`, on a client agent that of the servers. */
export interface StatePiece extends Piece {
  /** For the agent's own work. */
  readonly data: DataPlane;
  /** The same as requests of clients use it. */
  readonly clients: ClientPlane;
  transferLeadership(): Promise<OperatorResult>;
  /** On a server, with access control: a token with all permissions. */
  secret?(): string;
  readonly server?: ServerStanding;
  /** Of server RPC, where that is in this process. */
  port?(): number;
}

export interface HealthPiece extends Piece {
  readonly agent: AgentApi;
}

export interface CatalogPiece extends Piece {
  /** It starts before the components of all pieces, and stops after them. */
  readonly first?: Component;
  readonly api: () => Omit<PublicClient, 'close'>;
  /** For the DNS gateway of the same process. @default the catalog of `api` */
  readonly dnsCatalogFor?: (token: () => string) => CatalogApi;
  /** Adds what other agents ask a server for, besides the state. */
  serveAgents(grpc: GrpcServer): void;
  /** Serves a connection on which another agent passes HTTP requests on. */
  accept(connection: Duplex): void | Promise<void>;
  /** Asks the primary datacenter for a token that is unknown here. */
  findToken(secret: string): Promise<void> | undefined;
  listening(): Pick<Listening, 'http' | 'https' | 'grpc'>;
}

export interface DnsPiece extends Piece {
  /** Whether a gateway in this process can answer queries from memory. */
  hasAnswers(): boolean;
  readonly dns: DnsApi;
  port(): number;
}
