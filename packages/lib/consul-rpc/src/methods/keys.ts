import { flag, text, type Read } from '@tribune/consul-data/forms';
import { SERF_HEALTH_CHECK_ID } from '@tribune/model';
import type { Parameters, Question } from '../http/server-api';
import {
  indexedDirEntries,
  indexedKeyList,
  indexedSessions,
  keyListRequest,
  keyRequest,
  kvsRequest,
  sessionRequest,
  sessionSpecificRequest,
} from '../structures/keys';
import { nodeSpecificRequest } from '../structures/catalog';
import { read, write, type Methods } from './method';

type KeyWrite = Read<typeof kvsRequest>;

/** What a write does besides setting the value; others have no result. */
const CONDITIONS: Readonly<Record<string, (entry: KeyWrite['DirEnt']) => Parameters>> = {
  cas: ({ ModifyIndex }) => ({ cas: ModifyIndex }),
  // In a list, an empty text is sent, too.
  lock: ({ Session }) => ({ acquire: [Session] }),
  unlock: ({ Session }) => ({ release: [Session] }),
  'delete-cas': ({ ModifyIndex }) => ({ cas: ModifyIndex }),
};

function keyWrite({ Op, DirEnt: entry }: KeyWrite): Question {
  const path = ['kv', entry.Key] as const;
  const condition = CONDITIONS[Op]?.(entry);
  if (Op.startsWith('delete')) return { method: 'DELETE', path, query: condition ?? { recurse: Op === 'delete-tree' } };
  return { method: 'PUT', path, query: { flags: entry.Flags, ...condition }, body: entry.Value ?? Buffer.alloc(0) };
}

const keyMethods: Methods = {
  'KVS.Apply': write(kvsRequest, flag, keyWrite, (isDone, { Op }) => Op in CONDITIONS && isDone),
  'KVS.Get': read(
    keyRequest,
    indexedDirEntries,
    ({ Key }) => ({ path: ['kv', Key] }),
    (entries) => ({ Entries: entries }),
  ),
  'KVS.List': read(
    keyRequest,
    indexedDirEntries,
    ({ Key }) => ({ path: ['kv', Key], query: { recurse: true } }),
    (entries) => ({ Entries: entries }),
  ),
  'KVS.ListKeys': read(
    keyListRequest,
    indexedKeyList,
    ({ Prefix, Seperator }) => ({ path: ['kv', Prefix], query: { keys: true, separator: Seperator } }),
    (keys) => ({ Keys: keys }),
  ),
};

type SessionWrite = Read<typeof sessionRequest>;

function sessionWrite({ Op, Session: session }: SessionWrite): Question {
  if (Op === 'destroy') return { method: 'PUT', path: ['session', 'destroy', session.ID] };
  const { ID: _, CreateIndex: _created, ModifyIndex: _modified, ...given } = session;
  // The agent has filled in the defaults. A short delay without a unit would be one in seconds.
  const checks = session.Checks?.length ? session.Checks : [SERF_HEALTH_CHECK_ID];
  const body = { ...given, LockDelay: `${session.LockDelay}ns`, Checks: checks };
  return { method: 'PUT', path: ['session', 'create'], body };
}

const sessions = (rows: unknown): object => ({ Sessions: rows });

const sessionMethods: Methods = {
  'Session.Apply': write(sessionRequest, text, sessionWrite, (created: { readonly ID?: string }) => created.ID),
  'Session.Get': read(
    sessionSpecificRequest,
    indexedSessions,
    ({ SessionID, Session }) => ({ path: ['session', 'info', SessionID || Session] }),
    sessions,
  ),
  'Session.List': read(sessionSpecificRequest, indexedSessions, () => ({ path: ['session', 'list'] }), sessions),
  'Session.NodeSessions': read(
    nodeSpecificRequest,
    indexedSessions,
    ({ Node }) => ({ path: ['session', 'node', Node] }),
    sessions,
  ),
  'Session.Renew': read(
    sessionSpecificRequest,
    indexedSessions,
    ({ SessionID, Session }) => ({ method: 'PUT', path: ['session', 'renew', SessionID || Session] }),
    sessions,
  ),
};

/** Keys, and the sessions that lock them. */
export const keysMethods: Methods = { ...keyMethods, ...sessionMethods };
