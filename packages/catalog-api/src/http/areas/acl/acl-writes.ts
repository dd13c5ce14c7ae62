import { Injectable } from '@nestjs/common';
import { ACL_KINDS, toWrite, type ObjectEntry } from '@tribune/acl';
import type { Caller } from '@tribune/pipeline';
import { EntryWrites, Fence } from '@tribune/replica';
import type { EntryRow, ReadTables } from '@tribune/state-store';
import { NO_NAME, type StoredName, type Tenant } from '@tribune/tenancy';
import { requireIndex } from '../../../core/calls/refusals';
import { ACL_TOPICS } from './topics';

export interface PlannedEntry extends ObjectEntry {
  /** Only if the entry still has this index; 0: only if there is none. */
  readonly cas?: number;
}

export interface AclTarget {
  readonly kind: string;
  readonly tenant: Tenant;
  /** The caller's condition: the index that the object must still have, or 0 if it must not exist. */
  readonly cas?: number | undefined;
}

export interface AclChange extends AclTarget {
  /** The object to store. It runs again if one of the related kinds has changed meanwhile. */
  readonly plan: (tables: ReadTables) => PlannedEntry;
  /** Other kinds that the plan depends on. */
  readonly related: readonly string[];
  readonly toJson: (tables: ReadTables, row: EntryRow) => unknown;
}

const NOUNS: Readonly<Record<string, string>> = {
  [ACL_KINDS.token]: 'token',
  [ACL_KINDS.policy]: 'policy',
  [ACL_KINDS.role]: 'role',
  [ACL_KINDS.authMethod]: 'auth method',
  [ACL_KINDS.bindingRule]: 'binding rule',
};

/** Writes of the objects of access control. */
@Injectable()
export class AclWrites {
  constructor(
    private readonly writes: EntryWrites,
    private readonly fence: Fence,
  ) {}

  /** Returns the JSON of the stored object. */
  async store(caller: Caller, { kind, tenant, cas, plan, related, toJson }: AclChange): Promise<unknown> {
    await caller.require(toWrite.acl(tenant));
    let name: StoredName = NO_NAME;
    const write = (tables: ReadTables): PlannedEntry => {
      const entry = plan(tables);
      name = entry.name;
      if (cas === undefined) return entry;
      requireIndex(cas, tables.entries.get(kind, name)?.modifyIndex, NOUNS[kind]!);
      return { ...entry, cas };
    };
    await this.writes.write(kind, write, caller, related);
    const { value } = await this.fence.read(ACL_TOPICS, false, (tables) => {
      const row = tables.entries.get(kind, name);
      return row && toJson(tables, row);
    });
    return value;
  }

  /** `find` throws if the object may not be deleted. */
  async delete(
    caller: Caller,
    { kind, tenant, cas }: AclTarget,
    find: (tables: ReadTables) => EntryRow,
  ): Promise<void> {
    await caller.require(toWrite.acl(tenant));
    const plan = (tables: ReadTables) => {
      const { name, modifyIndex } = find(tables);
      requireIndex(cas, modifyIndex, NOUNS[kind]!);
      return { name, cas: modifyIndex };
    };
    await this.writes.write(kind, plan, caller, []);
  }
}
