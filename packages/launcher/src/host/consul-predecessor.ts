import { existsSync, readFileSync, statSync } from 'node:fs';
import { mkdir, rm, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import type { AgentConfig } from '@tribune/config';
import { CodedError } from '@tribune/platform';
import type { Predecessor, PredecessorState } from '@tribune/raft-core';
import { renameFile } from '@tribune/platform/system';

class ConsulStateError extends CodedError<{ code: 'CONSUL_STATE_REFUSED' }> {}

const refused = (reason: string): ConsulStateError => new ConsulStateError({ code: 'CONSUL_STATE_REFUSED' }, reason);

/** What Consul keeps in `raft/`, with either of its log stores. */
const CONSUL_FILES = ['raft.db', 'wal', 'peers.info'];
const hasState = (raft: string): boolean => CONSUL_FILES.some((name) => existsSync(join(raft, name)));

/** Tribune keeps its own log in the same directory. */
const hasOwnLog = (raft: string): boolean => existsSync(join(raft, 'log'));

/** Consul's two log stores. As links to nowhere they keep Consul from starting, and Tribune does not take them for its state. */
const BARRIERS = ['raft.db', 'wal'];
const BARRIER_TARGET = 'this-directory-belongs-to-tribune/consul-must-not-start-here';

/** Consul holds a lock on one of them while it runs. */
const LOCKED = ['raft.db', 'wal/wal-meta.db'];

/** Whether this server can continue the state of Consul's. */
export const continuesConsul = (config: AgentConfig): boolean =>
  config.mode === 'server' && !config.isDev && config.keys.import_consul_state;

/** A server that will continue Consul's state waits for the others: until then it is no server for agents. */
export const beginsBehindConsul = (config: AgentConfig, dataPath: string): boolean =>
  continuesConsul(config) && (hasState(join(dataPath, 'raft')) || existsSync(join(dataPath, 'raft.taking-over')));

/** Where a server keeps Consul's log while it follows Consul's leader. */
export const followerDirOf = (dataPath: string): string => join(dataPath, 'raft.follower');

/** The Raft directory of the Consul server that had this `data_dir`, until it is set aside. Throws if it cannot be used. */
export function consulDirOf(dataPath: string): string | undefined {
  const raft = join(dataPath, 'raft');
  if (!hasState(raft)) return undefined;
  refuseRunning(raft);
  refuseTwoStates(raft, `${raft}.consul`);
  return raft;
}

/** Whether this server joins Consul's Raft group. One that has done so before goes on, because it has made promises as a voter. */
export function followsConsul(config: AgentConfig, dataPath: string): boolean {
  const { follow_consul: isWanted } = config.keys;
  const raft = join(dataPath, 'raft');
  if (!continuesConsul(config)) return false;
  if (existsSync(followerDirOf(dataPath))) return true;
  if (isWanted === false || existsSync(`${raft}.taking-over`)) return false;
  return hasState(raft) || (isWanted === true && !hasOwnLog(raft));
}

/** Throws if there is such a state: to start beside it would look like the loss of all data. */
export function refuseConsulState(dataPath: string): void {
  const raft = join(dataPath, 'raft');
  const found = [raft, `${raft}.taking-over`].find(hasState);
  if (found === undefined) return;
  const moved = `${raft}.consul`;
  throw refused(
    `data_dir ${JSON.stringify(dataPath)} holds the state of a Consul server. To import it, rename ${found} to ${moved}, ` +
      `start the agent again, and run: tribune import ${moved}`,
  );
}

/**
 * A server of Consul that had this `data_dir`. Its state is set aside first, then taken over, and stays as `raft.consul` for the way
 * back. Older ones get a number. The rest of the folder is the same in both: node id, registered services and checks.
 */
export function consulPredecessor(dataPath: string, { keys }: AgentConfig): Omit<Predecessor, 'follow'> {
  const raft = join(dataPath, 'raft');
  const aside = join(dataPath, 'raft.taking-over');
  const kept = join(dataPath, 'raft.consul');
  return {
    async setAside() {
      if (consulDirOf(dataPath) !== undefined) {
        // Consul has run again since.
        for (const older of [kept, aside]) if (existsSync(older)) await renameFile(older, firstFree(kept));
        // Of a server that was here before Consul returned: it would be missed as lost.
        await rm(join(dataPath, 'raft-head'), { force: true });
        await renameFile(raft, aside);
      }
      if (existsSync(aside) || existsSync(kept)) await barConsul(raft);
    },
    read: async () => (existsSync(aside) ? stateIn(aside, keys.import_partial) : undefined),
    takenOver: async () => (existsSync(aside) ? renameFile(aside, kept) : undefined),
  };
}

/** Consul would find no log of its own here, and would start an empty cluster. */
async function barConsul(raft: string): Promise<void> {
  await mkdir(raft, { recursive: true, mode: 0o700 });
  // The links exist after the first start. Where the file system has no links, `refuseTwoStates` remains.
  for (const name of BARRIERS) await symlink(BARRIER_TARGET, join(raft, name)).catch(() => undefined);
}

function refuseTwoStates(raft: string, kept: string): void {
  if (!hasOwnLog(raft)) return;
  const files = CONSUL_FILES.filter((name) => existsSync(join(raft, name))).join(', ');
  const original = existsSync(kept) ? ` Consul's state from before the migration is in ${kept}.` : '';
  throw refused(
    `${raft} holds two states: Consul was started after Tribune had used it.${original} ` +
      `To continue with Tribune's state, move Consul's files out of it: ${files}, and the directories in snapshots. ` +
      `To continue with Consul's, move Tribune's out: log, and the files in snapshots`,
  );
}

function firstFree(path: string): string {
  for (let number = 1; ; number++) if (!existsSync(`${path}.${number}`)) return `${path}.${number}`;
}

function refuseRunning(raft: string): void {
  // Only Linux shows locks. Elsewhere, the port for server RPC is taken as long as Consul runs.
  const locks = existsSync('/proc/locks') ? readFileSync('/proc/locks', 'utf8') : '';
  for (const name of LOCKED) {
    const path = join(raft, name);
    if (existsSync(path) && new RegExp(`:${statSync(path).ino} `).test(locks))
      throw refused(`Consul is still running with ${raft}: stop it first`);
  }
}

export async function stateIn(folder: string, importsPartially: boolean): Promise<PredecessorState> {
  // Needed once in the life of a server.
  const { listOfCounts, readConsulServer } = require('@tribune/consul-data') as typeof import('@tribune/consul-data');
  const { machine, unsupported, unverified, end } = await readConsulServer(folder);
  const state = { machine, ...end, ...(unverified.size > 0 && { unverified: listOfCounts(unverified) }) };
  if (unsupported.size === 0) return state;
  const leftOut = listOfCounts(unsupported);
  if (importsPartially) return { ...state, leftOut };
  throw unsupportedState(leftOut);
}

export const unsupportedState = (leftOut: string): Error =>
  refused(
    `Consul's state has objects that are not supported yet (${leftOut}). To leave them out, set import_partial = true on all servers`,
  );
