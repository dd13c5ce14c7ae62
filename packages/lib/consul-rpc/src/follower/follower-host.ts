import type { Position, RaftPeer } from '@tribune/consul-data/follower';
import type { Member } from '@tribune/model';
import type { StateMachine } from '@tribune/state-store';

/** The state with which Tribune's own Raft group begins, and the end of Consul's log that it stands for. */
export interface FirstState extends Position {
  readonly peers: readonly RaftPeer[];
  readonly chunks: Iterable<Uint8Array> | AsyncIterable<Uint8Array>;
  /** A majority has this very state. Otherwise each server brings its own, and the first election needs all of them. */
  readonly isAgreed: boolean;
}

/** The server in which a follower runs. */
export interface FollowerHost {
  readonly address: string;
  /** The tables from which the server answers. */
  readonly machine: StateMachine;
  /** The servers of this datacenter in the LAN pool, of both programs. */
  servers(): readonly Member[];
  /** Asks another of Tribune's servers about Tribune's own Raft group. */
  statusOf(address: string): Promise<{ readonly leaderId: string; readonly commitIndex: number }>;
  /** The index with which Tribune's log begins after a handover at this place. */
  firstIndexAfter(end: Position): number;
  /** Starts Tribune's Raft, with a state or to get one from its leader. It awaits `stored` before it takes part. */
  begin(state: FirstState | undefined, stored: () => Promise<void>): Promise<void>;
  /** Begins an election in Tribune's Raft group, unless it has a leader. */
  campaign(): void;
  /** Whether this server has caught up with a leader of Tribune. */
  isReady(): boolean;
  /** This server cannot continue. */
  fail(error: Error): void;
}
