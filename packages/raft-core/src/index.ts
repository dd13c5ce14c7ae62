/**
 * Raft consensus, its log on disk, and the server around it.
 * @packageDocumentation
 */
export { createRaftServer, type RaftServer } from './server/raft-server';
export { type GossipKeys, type RaftServerOptions } from './server/options';
export { autopilotDefaults } from './leader-duties/autopilot-settings';
export { wasSoleVoter } from './storage/head-file';
export { RaftNode } from './node/raft-node';
export type { ReadIndexOutcome } from './node/outcomes';
export type { StateMachine } from './node/state-machine';
export type { Entry, Message } from './core/message';
export type { StoredSnapshot } from './storage/snapshot-store';
export type { LogBatch, LogStore, RestoredLog } from './storage/log-store';
export type { PeerReceiver, PeerTransport, SnapshotHeader } from './transport/peer-transport';
export type { FollowerPlan } from './server/following';
export { refuseStranger, type Predecessor, type PredecessorState } from './server/predecessor';
export { SchemaThread } from './server/key-rules/schema-thread';
export { readSnapshotFile } from './storage/file-snapshot-store';
export { planRecovery, recoverDataDir } from './server/recover-offline';
export type { TagStore } from './server/own-tags';
export type { ServerStanding } from './server/server-standing';
