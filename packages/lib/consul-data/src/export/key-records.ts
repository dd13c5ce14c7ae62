import * as api from '@tribune/http-api';
import type { ReadTables } from '@tribune/state-store';
import { formOf } from '../forms/described';
import { RECORD } from '../state/consul-rows';
import { raftIndexOf, recordOf, type Exported } from './snapshot-record';

const sessionForm = formOf(api.sessionRecord);
const keyForm = formOf(api.keyRecord);

/** Sessions must follow the catalog: restoring a critical check would end them. */
export function* sessionRecords({ sessions }: ReadTables): Generator<Exported> {
  for (const session of sessions.rows()) {
    yield recordOf(RECORD.session, sessionForm, {
      ID: session.id,
      Name: session.name,
      Node: session.node,
      LockDelay: session.lockDelayNs,
      Behavior: session.behavior,
      TTL: session.ttl,
      NodeChecks: session.nodeChecks,
      ServiceChecks: session.serviceChecks?.map(({ id, namespace }) => ({ ID: id, Namespace: namespace })),
      ...raftIndexOf(session),
    });
  }
}

export function* keyRecords({ kv, tombstones, lockDelays }: ReadTables): Generator<Exported> {
  for (const entry of kv.rows()) {
    yield recordOf(RECORD.kv, keyForm, {
      Key: entry.key,
      Value: entry.value.length === 0 ? null : entry.value,
      Flags: entry.flags,
      LockIndex: entry.lockIndex,
      Session: entry.session,
      ...raftIndexOf(entry),
    });
  }
  // Consul cannot index the empty key, which stands for a deletion of all keys.
  for (const { key, index } of tombstones.rows())
    if (key !== '') yield recordOf(RECORD.tombstone, keyForm, { Key: key, ModifyIndex: index });
  for (const { key } of lockDelays.rows()) yield { what: 'running lock delays', name: key };
}
