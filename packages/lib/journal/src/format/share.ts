/**
 * A full journal takes room from the largest of its shares. Each namespace has one, named by the qualifier of its stored names. Two kinds
 * of changes have their own, because every team can cause them although they are in the default tenant.
 */
import type { JournalKind, JournalQuery } from '@tribune/protocol';
import { kindOf, kindOfEntry, spansNamespaces, tenantOfRow, type Change } from '@tribune/state-store';
import { decodedName, DEFAULT_NAME, isWithin, qualify, qualifyLike, tenantOf } from '@tribune/tenancy';
import type { Line } from './block';

export type Share = string;

const isShare = (kind: string | undefined): kind is JournalKind => kind === 'query' || kind === 'operator';

export function shareOf(change: Change): Share {
  const kind = kindOf(change);
  return isShare(kind) ? kind : qualify(tenantOfRow(change), '');
}

/** Returns undefined if only the record tells, as for tokens and sessions. */
export function shareOfLine({ entity, services: [service] }: Line): Share | undefined {
  const name = entity.startsWith('k') ? entity.slice(1) : service;
  return name === undefined ? undefined : qualifyLike(decodedName(name), '');
}

/** Whether a query can find changes of a share. */
export function concerns({ subject, tenant, kinds }: JournalQuery, share: Share): boolean {
  const kind = subject?.of === 'entry' ? kindOfEntry(subject.kind) : undefined;
  if (isShare(kind)) return share === kind;
  const isNamed = subject && subject.of !== 'node' && kind !== 'acl' && !spansNamespaces(subject.name);
  if (isNamed) return share === qualifyLike(subject.name, '');
  if (isShare(share) && (subject || kinds?.includes(share) === false)) return false;
  const owner = tenantOf(decodedName(share));
  if (!tenant || isWithin(tenant, owner)) return true;
  // Nodes belong to every namespace of their partition.
  const wantsNodes = subject ? subject.of === 'node' : kinds?.includes('node') !== false;
  return wantsNodes && !isShare(share) && owner.partition === tenant.partition && owner.namespace === DEFAULT_NAME;
}
