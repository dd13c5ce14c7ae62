import { rm } from 'node:fs/promises';
import type { Member } from '@tribune/model';
import { silentLogger } from '@tribune/platform';
import { connectState, type LeaderStatus } from '@tribune/protocol';
import type { StateMachine } from '@tribune/state-store';
import type { LogPosition } from '../core/message';
import { GrpcPeerTransport } from '../transport/grpc-peer-transport';
import { ClusterIdentity } from './identity/cluster-identity';
import type { ServerParts } from './options';
import { agreedIndexAfter, storeFirstState, type FirstState } from './predecessor';
import { ServerCore, storesOf } from './server-core';

/** What a server offers to its {@link Follower}. */
export interface FollowerHost {
  readonly address: string;
  readonly machine: StateMachine;
  servers(): readonly Member[];
  statusOf(address: string): Promise<LeaderStatus>;
  firstIndexAfter(end: LogPosition): number;
  begin(state: FirstState | undefined, stored: () => Promise<void>): Promise<void>;
  campaign(): void;
  isReady(): boolean;
  fail(error: Error): void;
}

/** Takes part in the Raft group of another program and writes its state to the tables, until it tells its host to begin. */
export interface Follower {
  start(): void;
  stop(): Promise<void>;
  /** Whether the tables have been current at any time since the start. */
  readonly isCurrent: boolean;
  /** The time since that group's leader was heard. */
  readonly contactMs: number;
  /** That group's leader, once this server counts for its quorum. */
  readonly leaderAddress: string | undefined;
  /** Why this server is not ready. */
  reason(): string;
}

export type FollowerPlan = (host: FollowerHost) => Follower;

export interface FollowingServer {
  /** Starts the server's own Raft, and replaces the idle core. `prepare` runs when its directory exists. */
  begin(prepare: () => Promise<void>): Promise<void>;
  campaign(): void;
  isReady(): boolean;
}

/** A server before its own Raft begins. Its core is idle meanwhile: it has no peers and no leader, and serves only stale reads. */
export class Following {
  readonly idleCore: ServerCore;
  readonly follower: Follower;
  private readonly unfollow: () => void;

  constructor(
    plan: FollowerPlan,
    private readonly parts: ServerParts,
    private readonly server: FollowingServer,
  ) {
    const { options, collaborators, members, replicated, address } = parts;
    const { machine, feed } = replicated;
    this.idleCore = idleCore(parts);
    this.unfollow = machine.view.follow((revision, deltas, isReplaced) => {
      if (isReplaced) return feed.reset(revision);
      // A conversion can make changes between two indexes.
      feed.record(Math.ceil(revision), deltas, 0);
      if (Number.isInteger(revision)) feed.commit(revision);
    });
    this.follower = plan({
      address,
      machine,
      servers: () => members.all().filter(({ tags }) => tags.port !== undefined && tags.dc === options.datacenter),
      statusOf: (other) => this.statusOf(other),
      firstIndexAfter: agreedIndexAfter,
      begin: (state, stored) => this.begin(state, stored),
      campaign: () => server.campaign(),
      isReady: () => server.isReady(),
      fail: (error) => collaborators.onFatal?.(error),
    });
  }

  async start(): Promise<void> {
    await removeIdleDir(this.parts);
    await this.idleCore.start();
    this.follower.start();
  }

  private async begin(state: FirstState | undefined, stored: () => Promise<void>): Promise<void> {
    const { parts, idleCore: idle } = this;
    this.unfollow();
    await this.server.begin(async () => {
      if (state) await storeFirstState(parts.options.id, state, storesOf(parts));
      await stored();
    });
    await idle.retire();
    await idle.stop();
    await removeIdleDir(parts);
  }

  private async statusOf(address: string): Promise<LeaderStatus> {
    const peer = connectState({ ...this.parts.collaborators, servers: () => [address], holdMs: 0, forwarded: true });
    try {
      return await peer.status();
    } finally {
      peer.close();
    }
  }
}

/** The idle core keeps its empty log here. */
const idleDirOf = ({ dataDir }: ServerParts): string => `${dataDir}.idle`;

const removeIdleDir = (parts: ServerParts): Promise<void> => rm(idleDirOf(parts), { recursive: true, force: true });

function idleCore(parts: ServerParts): ServerCore {
  const { options, collaborators } = parts;
  const { clock, security } = collaborators;
  const logger = silentLogger;
  return new ServerCore({
    ...parts,
    dataDir: idleDirOf(parts),
    identity: new ClusterIdentity(idleDirOf(parts), { logger, announce: () => undefined }),
    options: { ...options, identityDir: undefined, bootstrap: false, bootstrapExpect: 0, raft: { freeBytesMin: 0 } },
    collaborators: { ...collaborators, logger, predecessor: undefined },
    // Nobody can reach this transport.
    transport: new GrpcPeerTransport({ id: options.id, security }, { addressBook: () => undefined, clock, logger }),
  });
}
