import { ACL_DISTRUST, ACL_KINDS, NAMESPACE, TENANCY } from '@tribune/model';
import type { Delta, EntryRow } from '@tribune/state-store';

export { ACL_KINDS };

const KINDS: ReadonlySet<string> = new Set([...Object.values(ACL_KINDS), NAMESPACE, TENANCY.kind]);

/** Whether tokens may have other permissions after this change. */
export const changesAccess = (delta: Delta): boolean =>
  delta.table === 'entries' && (KINDS.has(delta.row.kind) || isDistrust(delta.row));

export const isDistrust = ({ kind, name }: EntryRow): boolean =>
  kind === ACL_DISTRUST.kind && name === ACL_DISTRUST.name;

/** The setting with the token that servers use among themselves. It has all permissions and is never shown. */
export const SERVER_TOKEN_SETTING = 'server-management-token';

/** The setting that says that there was a first token. Its index allows to create another one: see `acl-bootstrap-reset`. */
export const BOOTSTRAP_SETTING = 'acl-bootstrap';

/** The token of requests that have none. */
export const ANONYMOUS_ACCESSOR = '00000000-0000-0000-0000-000000000002';
export const ANONYMOUS_SECRET = 'anonymous';
