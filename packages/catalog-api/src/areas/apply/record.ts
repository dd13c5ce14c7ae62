/**
 * Each apply writes a key that lists what its directory manages. As a key, this record has permissions, a tenant and a history,
 * and survives a rollback to Consul.
 */
import { BATCH_KINDS } from '@tribune/model';
import { decodedName } from '@tribune/tenancy';
import { KEY, type ObjectId } from './objects';

export const RECORD_PREFIX = 'tribune/apply/';

export interface DirectoryRecord {
  /** It counts the applies, so that each one changes the key. */
  readonly serial: number;
  readonly managed: readonly ObjectId[];
  /** The last apply has changed these. */
  readonly changed: readonly ObjectId[];
  /** The history lacks a secret that these had before the last apply. */
  readonly final: readonly ObjectId[];
}

export const NO_RECORD: DirectoryRecord = { serial: 0, managed: [], changed: [], final: [] };

type NamesByKind = Record<string, string[]>;

export const nameProblem = (name: string): string | undefined =>
  /^[A-Za-z0-9][\w.-]{0,63}$/.test(name)
    ? undefined
    : `${JSON.stringify(name)} cannot name a directory: use at most 64 letters, digits, dots, dashes and underscores`;

export function encodeRecord({ serial, managed, changed, final }: DirectoryRecord): Uint8Array {
  const grouped = (ids: readonly ObjectId[]): NamesByKind => {
    const names: NamesByKind = {};
    for (const { kind, name } of ids) (names[kind] ??= []).push(name);
    return names;
  };
  return Buffer.from(
    JSON.stringify({ Serial: serial, Managed: grouped(managed), Changed: grouped(changed), Final: grouped(final) }),
  );
}

/** Returns undefined for a value that is no record. */
export function decodeRecord(value: Uint8Array): DirectoryRecord | undefined {
  try {
    const { Serial, Managed, Changed, Final } = JSON.parse(Buffer.from(value).toString()) as Record<string, unknown>;
    if (!Number.isSafeInteger(Serial)) return undefined;
    return { serial: Serial as number, managed: idsIn(Managed), changed: idsIn(Changed), final: idsIn(Final) };
  } catch {
    return undefined;
  }
}

function idsIn(names: unknown): readonly ObjectId[] {
  return Object.entries(names as NamesByKind).flatMap(([kind, list]) =>
    list.map((name) => {
      if (typeof name === 'string' && (kind === KEY || BATCH_KINDS.includes(kind)))
        return { kind, name: decodedName(name) };
      throw new Error('the record lists something that no directory can hold');
    }),
  );
}
