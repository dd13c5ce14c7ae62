import { Injectable } from '@nestjs/common';
import { canReadEntry, lacksForEntries, enforceEntryRead, type Grant } from '@tribune/acl';
import { KIND_NAMES, kindNamed, listedScope, readEntry, textOf, type Entry, type Kind } from '@tribune/config-entry';
import { entriesIndex, ENTRY_WATCHES, entryJson, type StoredEntries } from '@tribune/config-entry/stored-entries';
import { chain } from '@tribune/pipeline';
import { badRequest, HttpError, serverError } from '@tribune/platform/http-error';
import type { Requester } from '@tribune/replica';
import { entries, isNameIn, type EntryRow, type ReadTables } from '@tribune/state-store';
import { shownName, type StoredName, type Tenant } from '@tribune/tenancy';
import type { Evaluated } from '../../answers/content';
import { RowMemo } from '../../answers/row-memo';
import { filterProblem } from '../../../core/queries/filter/filter';
import type { RowFilter } from '../../../core/queries/filter/row-filter';
import { EntryChanges } from './entry-changes';

export interface ConfigEntryCondition {
  /** Only if the entry's ModifyIndex is this; 0: only if it does not exist. */
  readonly cas?: bigint;
}

const entryRows = new RowMemo<EntryRow>(entryJson, (row) => [row]);

/** The entries of one kind, or of all if it is empty. The tenant's namespace can be `*`. */
export interface EntryList {
  readonly kind: string;
  readonly tenant: Tenant;
}

@Injectable()
export class ConfigEntryService {
  constructor(private readonly changes: EntryChanges) {}

  list(
    tables: ReadTables,
    { kind, tenant }: EntryList,
    filter: RowFilter | undefined,
    grant: Grant,
    hasTenants: boolean,
  ): Evaluated {
    const all = (kind === '' ? KIND_NAMES : [kind]).flatMap((one) => listed(tables, { kind: one, tenant }));
    const rows = all.filter((row) => canReadEntry(grant.authorizer, row));
    const toList = (kept: readonly EntryRow[]) =>
      ({ kind: 'list', rows: kept, encode: entryRows.encoder(hasTenants) }) as const;
    return {
      index: entriesIndex(tables),
      watch: ENTRY_WATCHES,
      isFiltered: () => rows.length < all.length,
      lacks: () => lacksForEntries(grant.authorizer, all),
      content: filter
        ? { kind: 'deferred', make: (run) => chain(filter.select(rows, entryJson, run), toList) }
        : toList(rows),
    };
  }

  get(tables: ReadTables, kind: string, name: StoredName, grant: Grant, hasTenants: boolean): Evaluated {
    enforceEntryRead(grant, { kind, name });
    const row = tables.entries.named(kind, name);
    if (row) enforceEntryRead(grant, row);
    return {
      index: entriesIndex(tables),
      watch: [`entries/${kind}`],
      content: row
        ? { kind: 'json', value: entryJson(row, hasTenants) }
        : {
            kind: 'notFound',
            sentence: entryNotFound({ kind, name }, hasTenants),
          },
    };
  }

  /** False if the condition does not hold. `tenant` is that of the request, if the cluster has tenants. */
  async set(given: object, condition: ConfigEntryCondition, by: Requester, tenant?: Tenant): Promise<boolean> {
    const { kind, entry } = entryIn(given, tenant);
    return this.write(
      kind,
      entry.Name,
      condition,
      (entries) => kind.replace?.(entry, entries.get(kind, entry.Name)) ?? entry,
      by,
    );
  }

  /** False if the condition does not hold. Deleting what does not exist succeeds. All spellings of the name are deleted. */
  async delete(kind: Kind, name: StoredName, condition: ConfigEntryCondition, by: Requester): Promise<boolean> {
    refuseManaged(kind);
    const problem = kind.normalize && nameProblem(kind, name);
    if (problem !== undefined) throw serverError(problem);
    for (;;) {
      let others = 0;
      const countOthers = (entries: StoredEntries): undefined => void (others = entries.spellings(kind, name) - 1);
      const holds = await this.write(kind, name, condition, countOthers, by);
      if (!holds || others < 1 || condition.cas !== undefined) return holds;
    }
  }

  private async write(
    kind: Kind,
    name: StoredName,
    { cas }: ConfigEntryCondition,
    entryOf: (entries: StoredEntries) => Entry | undefined,
    by: Requester,
  ): Promise<boolean> {
    let holds = true;
    await this.changes.apply(
      kind,
      (entries) => {
        const row = entries.row(kind, name);
        const entry = entryOf(entries);
        // As in Consul, a write that changes nothing succeeds whatever the condition.
        holds = cas === undefined || cas === BigInt(row?.modifyIndex ?? 0) || row?.value === (entry && textOf(entry));
        return { name: entry ? name : (row?.name ?? name), entry, holds };
      },
      by,
    );
    return holds;
  }
}

const listed = (tables: ReadTables, { kind, tenant }: EntryList): readonly EntryRow[] =>
  entries(tables, kind).value.filter(({ name }) => isNameIn(tables, listedScope(requireKind(kind), tenant), name));

function refuseManaged({ refusal }: Kind): void {
  if (refusal !== undefined) throw new HttpError(403, refusal);
}

/** Some kinds have a single entry with a fixed name. */
function nameProblem(kind: Kind, name: StoredName): string | undefined {
  const entry = kind.normalize!({ ...kind.type.zero, Kind: kind.kind, Name: name });
  const problem = kind.problemOf(entry, filterProblem);
  return problem?.startsWith('invalid name (') ? problem : undefined;
}

export function requireKind(name: string): Kind {
  const kind = kindNamed(name);
  if (!kind) throw serverError(`invalid config entry kind: ${name}`);
  return kind;
}

export const entryNotFound = (
  { kind, name }: { readonly kind: string; readonly name: string },
  hasTenants: boolean,
): string => `Config entry not found for ${JSON.stringify(kind)} / ${JSON.stringify(shownName(name, hasTenants))}`;

/** Consul's prefix for all problems of the text itself. Rules that it breaks are errors of the server. */
const DECODING = 'Request decoding failed: ';

export function entryIn(given: object, tenant: Tenant | undefined): { readonly kind: Kind; readonly entry: Entry } {
  const read = readEntry(given, filterProblem, tenant);
  if ('problem' in read) throw read.isMalformed ? badRequest(DECODING + read.problem) : serverError(read.problem);
  refuseManaged(read.kind);
  return read;
}
