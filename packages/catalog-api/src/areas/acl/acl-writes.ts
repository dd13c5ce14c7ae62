import { Injectable } from '@nestjs/common';
import { toWrite, type ObjectEntry } from '@tribune/acl';
import type { Caller } from '@tribune/pipeline';
import { EntryWrites, Fence } from '@tribune/replica';
import type { EntryRow, ReadTables } from '@tribune/state-store';
import { NO_NAME, type StoredName, type Tenant } from '@tribune/tenancy';
import { ACL_TOPICS } from './topics';

export interface PlannedEntry extends ObjectEntry {
  /** Only if the entry still has this index; 0: only if there is none. */
  readonly cas?: number;
}

export interface AclChange {
  readonly kind: string;
  readonly tenant: Tenant;
  /** The object to store. It runs again if one of the related kinds has changed meanwhile. */
  readonly plan: (tables: ReadTables) => PlannedEntry;
  /** Other kinds that the plan depends on. */
  readonly related: readonly string[];
  readonly toJson: (tables: ReadTables, row: EntryRow) => unknown;
}

/** Writes of the objects of access control. */
@Injectable()
export class AclWrites {
  constructor(
    private readonly writes: EntryWrites,
    private readonly fence: Fence,
  ) {}

  /** Returns the JSON of the stored object. */
  async store(caller: Caller, { kind, tenant, plan, related, toJson }: AclChange): Promise<unknown> {
    await caller.require(toWrite.acl(tenant));
    let name: StoredName = NO_NAME;
    const write = (tables: ReadTables): PlannedEntry => {
      const entry = plan(tables);
      name = entry.name;
      return entry;
    };
    await this.writes.write(kind, write, caller, related);
    const { value } = await this.fence.read(ACL_TOPICS, false, (tables) => {
      const row = tables.entries.get(kind, name);
      return row && toJson(tables, row);
    });
    return value;
  }

  /** `find` throws if the object may not be deleted. */
  async delete(caller: Caller, tenant: Tenant, kind: string, find: (tables: ReadTables) => EntryRow): Promise<void> {
    await caller.require(toWrite.acl(tenant));
    const plan = (tables: ReadTables) => {
      const { name, modifyIndex } = find(tables);
      return { name, cas: modifyIndex };
    };
    await this.writes.write(kind, plan, caller, []);
  }
}
