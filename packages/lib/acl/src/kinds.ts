import { ACL_DISTRUST, ACL_KINDS, NAMESPACE, TENANCY } from '@tribune/model';
import type { Delta, EntryRow } from '@tribune/state-store';

export { ACL_KINDS, BOOTSTRAP_SETTING, SERVER_TOKEN_SETTING } from '@tribune/model';

const KINDS: ReadonlySet<string> = new Set([...Object.values(ACL_KINDS), NAMESPACE, TENANCY.kind]);

/** Whether tokens may have other permissions after this change. */
export const changesAccess = (delta: Delta): boolean =>
  delta.table === 'entries' && (KINDS.has(delta.row.kind) || isDistrust(delta.row));

export const isDistrust = ({ kind, name }: EntryRow): boolean =>
  kind === ACL_DISTRUST.kind && name === ACL_DISTRUST.name;

/** The token of requests that have none. */
export const ANONYMOUS_ACCESSOR = '00000000-0000-0000-0000-000000000002';
export const ANONYMOUS_SECRET = 'anonymous';
