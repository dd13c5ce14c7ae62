import { quoteGo } from '@tribune/http-api';
import type { EntryRow, ReadTables } from '@tribune/state-store';
import type { Tenant } from '@tribune/tenancy';
import { policyNamed, policyWithId, roleNamed, roleWithId } from './lookup';
import { ObjectError } from './object-error';
import { policyOf, roleOf, type Link } from './objects';
import { ifOwnedBy } from './ownership';

/** A link as clients write it: by id, or else by name. */
export interface GivenLink {
  readonly ID?: string;
  readonly Name?: string;
}

interface Target {
  readonly noun: 'policy' | 'role';
  readonly withId: (tables: ReadTables, id: string) => EntryRow | undefined;
  readonly named: (tables: ReadTables, name: string, tenant: Tenant) => EntryRow | undefined;
  readonly of: (row: EntryRow) => { readonly ID: string; readonly Name: string };
}

export const POLICY: Target = { noun: 'policy', withId: policyWithId, named: policyNamed, of: policyOf };
export const ROLE: Target = { noun: 'role', withId: roleWithId, named: roleNamed, of: roleOf };

/** Links by id, each once. Throws unless all targets exist in the tenant. */
export function linksTo(
  target: Target,
  tables: ReadTables,
  tenant: Tenant,
  given: readonly GivenLink[],
  unknownId = (id: string): string => `No such ACL ${target.noun} with ID ${quoteGo(id)}`,
): readonly Link[] {
  const ids = given.map(({ ID = '', Name = '' }) => {
    const found = ID === '' ? target.named(tables, Name, tenant) : ifOwnedBy(tenant, target.withId(tables, ID));
    if (found) return target.of(found).ID;
    throw new ObjectError(ID === '' ? `No such ACL ${target.noun} with name ${quoteGo(Name)}` : unknownId(ID));
  });
  return [...new Set(ids)].map((ID) => ({ ID }));
}

/** The links with the present names of their targets, without those that no longer exist. */
export const namedLinks = (
  target: Target,
  tables: ReadTables,
  tenant: Tenant,
  links: readonly Link[] = [],
): readonly Required<Link>[] =>
  links.flatMap(({ ID }) => {
    const row = ifOwnedBy(tenant, target.withId(tables, ID));
    return row ? [{ ID, Name: target.of(row).Name }] : [];
  });
