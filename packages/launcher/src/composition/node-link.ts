import type { AuditSink, BootstrapReset } from '@tribune/catalog-api';
import type { PieceName } from '@tribune/config';
import type { Member } from '@tribune/model';
import type { StateFiles } from '@tribune/platform';
import type { ComponentStatus, GrpcServer } from '@tribune/protocol';
import type { TagStore } from '@tribune/raft-core';
import type { Component } from '../components/component';

/** What a component gets from its node. The node's owner provides it, in this process or through the stream of `node.v1`. */
export interface NodeLink {
  /** `gossip` and `health-runner` keep their state in these files, below `directory`. */
  readonly files: StateFiles;
  readonly directory: string;
  /** Whether this process runs the background jobs of `catalog-api`, which a node runs only once. */
  readonly isFirstApi: boolean;
  /** Whether this process replicates and dials peers when its server is chosen. That needs the whole state, so it has `catalog-api`. */
  readonly hasDuties: boolean;
  /** @default the file in this process's `data_dir` */
  readonly bootstrapReset?: BootstrapReset | undefined;
  /** This exists if other programs attach to this process. */
  readonly ownership?: Ownership;
  /** The ID of the cluster that a client agent has belonged to. */
  savedClusters(): readonly string[];
  audit(): AuditSink | undefined;
  components(): readonly ComponentStatus[];
  /** Returns where the instances of a component in other processes serve the others, the best first. */
  addressesOf(name: PieceName): readonly string[];
  /** Returns whether such an address is the RPC port of another server. */
  isOtherServer(address: string): boolean;
  /** Returns the tags that `gossip` starts with, given those that follow from its own configuration. */
  tagsOf(configured: Member['tags']): Member['tags'];
  /** Resolves when no other process can have taken over this one's state. Without it, none ever can. */
  confirmHolder?(): Promise<void>;
  /** Another member of the pool has the name of this node. */
  nameClaimed?(): void;
  /** Calls the listener whenever any of this may have changed, until the result is called. */
  follow(listener: () => void): () => void;
}

export interface Ownership {
  /** `raft-core` changes the node's tags here, so that they outlast `gossip`. */
  readonly tags: TagStore;
  /** It keeps the attached programs informed. */
  readonly component: Component;
  /** Lets components attach at this listener. Returns what ends their streams. */
  serve(grpc: GrpcServer): () => void;
  /** Lets other servers ask for the state of the components at this listener. */
  serveStatus(grpc: GrpcServer): void;
  /** Whether the connections from this host are those of other agents, which `gossip` relays. */
  isRelay(host: string): boolean;
}
