import { ACL_KINDS, NAMESPACE, PARTITION, TENANCY } from '@tribune/model';
import { latestEntryIndex, type ReadTables } from '@tribune/state-store';
import type { Evaluated } from '../../http/answers/content';

/** A namespace is printed with the names of its default policies and roles. */
const KINDS = [TENANCY.kind, PARTITION, NAMESPACE, ACL_KINDS.policy, ACL_KINDS.role];
const WATCH = KINDS.map((kind) => `entries/${kind}`);

export const TENANT_TOPICS = KINDS.map((of) => ({ kind: 'entries', of }) as const);

/** The response with one namespace or partition, which is 404 if `value` is undefined. */
export const tenantResponse = (tables: ReadTables, value: unknown, missing = ''): Evaluated => ({
  index: latestEntryIndex(tables, KINDS),
  watch: WATCH,
  content: value === undefined ? { kind: 'notFound', sentence: missing } : { kind: 'json', value },
});
