import type { KvEntry, Session } from '@tribune/model';
import {
  DEFAULT_TENANT,
  isDefaultTenant,
  isStoredLabel,
  qualify,
  type StoredName,
  type Tenant,
} from '@tribune/tenancy';
import { sessionChecks } from '../tables/sessions';
import { isNameIn, ownerOfName } from '../tenancy/stored-names';
import type { Transaction } from '../transaction/transaction';
import type { LockDelayExpireCommand, Unindexed } from './command';
import { deleteEntriesOf } from './entry-delete';
import { deleteEntry } from './kv-delete';
import { storeEntry } from './kv-set';
import type { Outcome } from './outcome';

/** Maximum lock delay (Consul: 60 s). */
export const LOCK_DELAY_NS_MAX = 60e9;

export function applySessionCreate(txn: Transaction, given: Unindexed<Session>): Outcome {
  const session = withChecksOfTenant(txn, given);
  const message = tenantProblem(txn, session) ?? invalidSession(txn, session);
  if (message) return { kind: 'error', message };
  txn.put('sessions', { ...session, createIndex: txn.index, modifyIndex: txn.index });
  txn.touch('sessions');
  return { kind: 'session', id: session.id };
}

export function applySessionDestroy(txn: Transaction, id: string): Outcome {
  destroySession(txn, id);
  return { kind: 'done', ok: true };
}

/** Programs that know no namespaces name the checks of their services among those of the node. */
function withChecksOfTenant({ read: { checks } }: Transaction, session: Unindexed<Session>): Unindexed<Session> {
  const { tenant, node, nodeChecks } = session;
  if (!tenant || !nodeChecks) return session;
  const storedId = (id: StoredName): StoredName =>
    checks.get(node, id)?.serviceId === '' ? id : qualify(tenant, id as string);
  return { ...session, nodeChecks: nodeChecks.map(storedId) };
}

function tenantProblem({ read }: Transaction, { tenant, node }: Unindexed<Session>): string | undefined {
  if (tenant && !isStorable(tenant)) return 'Invalid namespace or partition of the session';
  if (tenant && !isNameIn(read, tenant, qualify(tenant, ''))) return 'Namespaces are not enabled';
  const { partition } = tenant ?? DEFAULT_TENANT;
  return ownerOfName(read, node).partition === partition ? undefined : 'Missing node registration';
}

const isStorable = (tenant: Tenant): boolean =>
  !isDefaultTenant(tenant) && [tenant.partition, tenant.namespace].every(isStoredLabel);

function invalidSession(txn: Transaction, session: Unindexed<Session>): string | undefined {
  if (session.id === '') return 'Missing session ID';
  if (session.behavior !== 'release' && session.behavior !== 'delete') {
    return `Invalid session behavior: ${String(session.behavior)}`;
  }
  if (!txn.read.nodes.get(session.node)) return 'Missing node registration';
  for (const id of sessionChecks(session)) {
    const check = txn.read.checks.get(session.node, id);
    if (!check) return `Missing check '${id}' registration`;
    if (check.status === 'critical') return `Check '${id}' is in critical state`;
  }
  return undefined;
}

/**
 * Invalidates a session: its keys are released or deleted. During its lock delay they cannot be locked again, so that a
 * holder that does not know yet has time to notice.
 */
export function destroySession(txn: Transaction, id: string): void {
  const session = txn.read.sessions.get(id);
  if (!session) return;
  txn.remove('sessions', session);
  txn.touch('sessions');
  deleteEntriesOf(txn, session.id);
  const delayNs = Math.min(session.lockDelayNs, LOCK_DELAY_NS_MAX);
  for (const entry of txn.read.kv.heldBy(session.id)) {
    if (session.behavior === 'delete') deleteEntry(txn, entry.key);
    else releaseEntry(txn, entry);
    if (delayNs > 0) txn.put('lockDelays', { key: entry.key, delayNs, createIndex: txn.index });
  }
}

function releaseEntry(txn: Transaction, entry: KvEntry): void {
  storeEntry(txn, entry, entry, { session: '', lockIndex: entry.lockIndex });
}

/** Ends only the delay that has passed: a newer one for the same key continues. */
export function applyLockDelayExpire(txn: Transaction, { keys }: LockDelayExpireCommand): Outcome {
  for (const { key, createIndex } of keys) {
    const row = txn.read.lockDelays.get(key);
    if (row?.createIndex === createIndex) txn.remove('lockDelays', row);
  }
  return { kind: 'done', ok: true };
}
