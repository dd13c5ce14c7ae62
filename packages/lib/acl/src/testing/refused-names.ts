import { ownChange, type JournalApi, type Topic } from '@tribune/protocol';
import { kvGet, type Command, type ReadTables } from '@tribune/state-store';
import { inDefaultTenant, qualify, type Tenant } from '@tribune/tenancy';
import type { Authorizer } from '../authorizer';
import { may, toRead } from '../enforcement/requirement';

/** The compiler runs this test, because Jest checks no types. The build fails if one of the marked lines is accepted. */
export function refusedNames(
  { tables, journal, authorizer }: { tables: ReadTables; journal: JournalApi; authorizer: Authorizer },
  tenant: Tenant,
  local: string,
): readonly unknown[] {
  const stored = qualify(tenant, local);
  const page = { order: 'newestFirst', limit: 1 } as const;
  return [
    tables.kv.get(stored),
    // @ts-expect-error A table refuses a local name.
    tables.kv.get(local),
    // @ts-expect-error The empty string is a local name, too.
    tables.kv.get(''),
    // @ts-expect-error A query refuses it.
    kvGet(tables, local),

    { type: 'deregister', node: stored } satisfies Command,
    // @ts-expect-error A command refuses it.
    { type: 'deregister', node: local } satisfies Command,

    { kind: 'service', service: stored } satisfies Topic,
    // @ts-expect-error A topic refuses it.
    { kind: 'service', service: local } satisfies Topic,

    journal.read({ ...page, subject: { of: 'key', name: stored } }),
    // @ts-expect-error The history refuses it.
    journal.read({ ...page, subject: { of: 'key', name: local } }),

    may(authorizer, toRead.key(stored)),
    // @ts-expect-error An authorizer refuses it.
    authorizer.allows('key', 'read', local),
    // @ts-expect-error So does a requirement.
    toRead.key(local),
    // @ts-expect-error A requirement cannot be written by hand.
    may(authorizer, { resource: 'key', permission: 'read', name: stored }),

    // @ts-expect-error A name cannot be qualified twice.
    qualify(tenant, stored),
    // @ts-expect-error Neither can it move to the default tenant.
    inDefaultTenant(stored),
    // @ts-expect-error The origin of a change has a local name.
    ownChange(stored),
  ];
}
