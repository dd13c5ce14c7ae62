/**
 * The agent: reads its configuration, starts the components in order, supervises them, stops them in reverse.
 * @packageDocumentation
 */
import type * as RaftModule from '@tribune/raft-core';
import type * as XdsModule from '@tribune/xds';
import type * as RehearsalModule from './rehearsal/rehearsal-server';

export { runAgent } from './agent/agent-main';
export { inspectAuthority } from './agent/inspect-authority';
export { inspectConfig, type ConfigInspection } from './agent/inspect-config';
export { inspectUpgrade, type UpgradeInspection } from './agent/inspect-upgrade';
export { runValidate, validateManual } from './agent/run-validate';

/** How Envoy logs what `AccessLogs` of `proxy-defaults` asks for. */
export function envoyAccessLog(given: object): readonly object[] {
  return (require('@tribune/xds') as typeof XdsModule).envoyAccessLog({ ...given });
}

/** Reads a file in `raft/snapshots` of a server's `data_dir`. */
export const readServerSnapshot: typeof RaftModule.readSnapshotFile = (path, use) =>
  (require('@tribune/raft-core') as typeof RaftModule).readSnapshotFile(path, use);

/** Discards the entries after an index from the log of a stopped server. */
export const recoverDataDir: typeof RaftModule.recoverDataDir = (path, last, options) =>
  (require('@tribune/raft-core') as typeof RaftModule).recoverDataDir(path, last, options);

/** Returns what {@link recoverDataDir} would discard. */
export const planRecovery: typeof RaftModule.planRecovery = (path, last) =>
  (require('@tribune/raft-core') as typeof RaftModule).planRecovery(path, last);

/** Returns a thread that compares values with schemas, as the leader's does. */
export function schemaThread(): RaftModule.SchemaThread {
  const { SchemaThread } = require('@tribune/raft-core') as typeof RaftModule;
  return new SchemaThread();
}

export type { RehearsalOptions, RehearsalServer } from './rehearsal/rehearsal-server';

/** Serves a fixed state without joining or dialling anything, for `tribune migrate rehearse`. */
export const withRehearsalServer: typeof RehearsalModule.withRehearsalServer = (options, use) =>
  (require('./rehearsal/rehearsal-server') as typeof RehearsalModule).withRehearsalServer(options, use);
