import { canReadNamespace, type Grant } from '@tribune/acl';
import { ACL_KINDS, NAMESPACE, PARTITION, TENANCY } from '@tribune/model';
import { latestEntryIndex, namespacesIn, type ReadTables } from '@tribune/state-store';
import type { Tenant } from '@tribune/tenancy';
import type { Evaluated } from '../../answers/content';

/** A namespace is printed with the names of its default policies and roles. */
const KINDS = [TENANCY.kind, PARTITION, NAMESPACE, ACL_KINDS.policy, ACL_KINDS.role];
const WATCH = KINDS.map((kind) => `entries/${kind}`);

export const TENANT_TOPICS = KINDS.map((of) => ({ kind: 'entries', of }) as const);

/** Returns the namespaces of a partition that a token may read. */
export const readableNamespaces = (tables: ReadTables, { authorizer }: Grant, partition: string): readonly Tenant[] =>
  namespacesIn(tables, partition).filter((one) => canReadNamespace(authorizer, one));

/** The response with one namespace or partition, which is 404 if `value` is undefined. */
export const tenantResponse = (tables: ReadTables, value: unknown, missing = ''): Evaluated => ({
  index: latestEntryIndex(tables, KINDS),
  watch: WATCH,
  content: value === undefined ? { kind: 'notFound', sentence: missing } : { kind: 'json', value },
});
