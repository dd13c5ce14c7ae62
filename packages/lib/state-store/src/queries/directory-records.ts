/** Finds the records of `tribune apply`, and tells those that an apply has written from ordinary keys with their names. */
import {
  NAMESPACE,
  namespaceOfEntry,
  PARTITION,
  RECORD_PREFIX,
  RECORD_SEAL,
  sealDigest,
  SEALS_REQUIRED,
  type KvEntry,
} from '@tribune/model';
import { DEFAULT_TENANT, qualify, tenant, unscoped, type StoredName } from '@tribune/tenancy';
import type { EntrySetCommand } from '../commands/command';
import type { ReadTables } from '../tables/tables';
import type { EntryRow } from '../view/delta';

type Written = Pick<KvEntry, 'key' | 'value'>;

interface Seal {
  readonly Key: StoredName;
  readonly Digest: string;
  /** It makes each seal differ from the one that it replaces, because an equal write would keep the old index. */
  readonly Replaces: number;
}

/** A seal belongs to no tenant, so a namespace that is deleted and restored still has its seals. */
const sealName = (key: StoredName): StoredName => unscoped(sealDigest(key));

const sealIn = ({ value }: EntryRow): Seal => JSON.parse(value) as Seal;

/** Yields the keys below the prefix of records, in all tenants. */
export function* recordRows({ entries, kv }: ReadTables): Generator<KvEntry> {
  const tenants = [
    DEFAULT_TENANT,
    ...entries.ofKind(PARTITION).map(({ name }) => tenant(name)),
    ...entries.ofKind(NAMESPACE).map(({ name }) => namespaceOfEntry(name)),
  ];
  for (const prefix of new Set(tenants.map((one) => qualify(one, RECORD_PREFIX)))) yield* kv.withPrefix(prefix);
}

export const requiresSeals = ({ entries }: ReadTables): boolean =>
  entries.get(SEALS_REQUIRED.kind, SEALS_REQUIRED.name) !== undefined;

/** Returns the revision at which this value was sealed, or 0 if it is not the last one that an apply has written. */
export function sealedAt({ entries }: ReadTables, { key, value }: Written): number {
  const seal = entries.get(RECORD_SEAL, sealName(key));
  return seal && sealIn(seal).Digest === sealDigest(value) ? seal.modifyIndex : 0;
}

export const isSealed = (tables: ReadTables, row: KvEntry): boolean => sealedAt(tables, row) >= row.modifyIndex;

/** Whether an apply has written this record, and no ordinary write has changed it since. */
export const isConfirmed = (tables: ReadTables, row: KvEntry): boolean =>
  !requiresSeals(tables) || isSealed(tables, row);

/** Returns the write that seals a record, unless its key gets another seal first. */
export function sealOf({ entries }: ReadTables, { key, value }: Written): EntrySetCommand {
  const name = sealName(key);
  const cas = entries.get(RECORD_SEAL, name)?.modifyIndex ?? 0;
  const seal: Seal = { Key: key, Digest: sealDigest(value), Replaces: cas };
  return { type: 'entry-set', kind: RECORD_SEAL, name, value: JSON.stringify(seal), cas };
}

/** Returns the seals of deleted records, newest first. */
export const orphanedSeals = ({ entries, kv }: ReadTables): readonly EntryRow[] =>
  entries
    .ofKind(RECORD_SEAL)
    .filter((seal) => !kv.get(sealIn(seal).Key))
    .sort((one, other) => other.modifyIndex - one.modifyIndex);
