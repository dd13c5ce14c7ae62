/**
 * Each `tribune apply` writes a key that lists what its directory manages. As a key, this record has a tenant and a history, and
 * survives a rollback to Consul. Anybody who may write keys can write it, so it has authority only with the leader's seal.
 */
import { decodedName, localName, type StoredName } from '@tribune/tenancy';
import { BATCH_KINDS } from './entry-kinds';

export const RECORD_PREFIX = 'tribune/apply/';

export const isRecordKey = (key: StoredName): boolean => localName(key).startsWith(RECORD_PREFIX);

/** This stands for keys among the kinds of entries. */
export const KEY_KIND = 'key';

export interface ObjectId {
  readonly kind: string;
  readonly name: StoredName;
}

export interface DirectoryRecord {
  /** It counts the applies, so that each one changes the key. */
  readonly serial: number;
  /** It tells the directory from others with the same name, and is empty if the directory has none. */
  readonly id: string;
  readonly managed: readonly ObjectId[];
  /** These managed objects belong to another directory. This one gets them when that one no longer holds them. */
  readonly borrowed: readonly ObjectId[];
  /** Plans mask the values of the objects whose paths begin with these. */
  readonly secrets: readonly string[];
  /** The last apply has changed these. */
  readonly changed: readonly ObjectId[];
  /** The history lacks a secret that these had before the last apply. */
  readonly final: readonly ObjectId[];
  /** The revision that the last apply has reverted, or 0 if it was no undo. */
  readonly undone: number;
}

export const NO_RECORD: DirectoryRecord = {
  serial: 0,
  id: '',
  managed: [],
  borrowed: [],
  secrets: [],
  changed: [],
  final: [],
  undone: 0,
};

type NamesByKind = Record<string, string[]>;

/** Version 0.3.0 knows only the first four members, and ignores the others. */
export const encodeRecord = (record: DirectoryRecord): Uint8Array =>
  Buffer.from(
    JSON.stringify({
      Serial: record.serial,
      Managed: namesOf(record.managed),
      Changed: namesOf(record.changed),
      Final: namesOf(record.final),
      ...(record.id !== '' && { ID: record.id }),
      ...(record.borrowed.length > 0 && { Borrowed: namesOf(record.borrowed) }),
      ...(record.secrets.length > 0 && { Secrets: record.secrets }),
      ...(record.undone > 0 && { Undone: record.undone }),
    }),
  );

/** Returns undefined for a value that is no record. */
export function decodeRecord(value: Uint8Array): DirectoryRecord | undefined {
  try {
    const given = JSON.parse(Buffer.from(value).toString()) as Record<string, unknown>;
    const { Serial, Managed, Changed, Final, ID = '', Borrowed = {}, Secrets = [], Undone = 0 } = given;
    if (![Serial, Undone].every(Number.isSafeInteger) || !Array.isArray(Secrets)) return undefined;
    if (![ID, ...(Secrets as unknown[])].every((text) => typeof text === 'string')) return undefined;
    return {
      serial: Serial as number,
      id: ID as string,
      managed: idsIn(Managed),
      borrowed: idsIn(Borrowed),
      secrets: Secrets as string[],
      changed: idsIn(Changed),
      final: idsIn(Final),
      undone: Undone as number,
    };
  } catch {
    return undefined;
  }
}

function namesOf(ids: readonly ObjectId[]): NamesByKind {
  const names: NamesByKind = {};
  for (const { kind, name } of ids) (names[kind] ??= []).push(name);
  return names;
}

function idsIn(names: unknown): readonly ObjectId[] {
  return Object.entries(names as NamesByKind).flatMap(([kind, list]) =>
    list.map((name) => {
      if (typeof name === 'string' && (kind === KEY_KIND || BATCH_KINDS.includes(kind)))
        return { kind, name: decodedName(name) };
      throw new Error('the record lists something that no directory can hold');
    }),
  );
}
