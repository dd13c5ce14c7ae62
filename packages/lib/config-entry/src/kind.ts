import { map, omitEmpty, text, type Type } from '@tribune/http-api';
import { decodedName, NO_NAME, type StoredName } from '@tribune/tenancy';

/** Members that every entry has. */
export interface Entry {
  readonly Kind: string;
  /** Of the service or gateway that the entry configures, or of the entry itself. */
  readonly Name: StoredName;
  readonly Meta?: Readonly<Record<string, string>> | null;
}

/** An entry as the state store has it. */
export interface Stored<E extends Entry = Entry> {
  readonly entry: E;
  /** Raft indexes of its first and its last write. */
  readonly createIndex: number;
  readonly modifyIndex: number;
}

/** A kind of configuration entry. */
export interface Kind<E extends Entry = Entry> {
  readonly kind: string;
  readonly type: Type<E>;
  /** An entry holds for its whole `partition`, or for the `cluster`. Without a scope, it belongs to a namespace. */
  readonly scope?: 'partition' | 'cluster';
  /** Fills in what can be left out. */
  normalize?(entry: E): E;
  /** What is wrong with an entry by itself, in Consul's words. */
  problemOf(entry: E, filterProblem: FilterProblem, hasTenants?: boolean): string | undefined;
  /** Why clients can neither write nor delete entries of this kind. */
  readonly refusal?: string;
  /** The entry to store when a client writes `entry` over `previous`. Without it: `entry`. */
  replace?(entry: E, previous: E | undefined): E;
  /** Members that are shown but not stored while they have no value: servers of earlier versions do not know them. */
  readonly added?: readonly string[];
  /** Sameness groups of its partition that the entry refers to. Empty names mean none. */
  relatedGroups?(entry: E): readonly string[];
  /** Services that the entry refers to. */
  relatedServices?(entry: E): readonly StoredName[];
}

/** What is wrong with a filter expression. */
export type FilterProblem = (expression: string) => string | undefined;

/** The name of an entry, or a reference to one. `qualifiedEntry` adds the tenant as the last step of decoding. */
export const nameText: Type<StoredName, string> = {
  ...text,
  zero: NO_NAME,
  read: (given, reading) => decodedName(text.read(given, reading)),
};

export const head = { Kind: text, Name: nameText };
export const meta = { Meta: omitEmpty(map(text)) };

/** Stands for all services. */
export const WILDCARD = '*';

const META_PAIRS_MAX = 64;
const META_KEY_LENGTH_MAX = 128;
export const META_VALUE_LENGTH_MAX = 512;

export function metaProblems(given: Entry['Meta']): readonly string[] {
  const pairs = Object.entries(given ?? {});
  return [
    ...(pairs.length > META_PAIRS_MAX ? [`Meta exceeds maximum element count ${META_PAIRS_MAX}`] : []),
    ...pairs.flatMap(([key, value]) => [
      ...(Buffer.byteLength(key) > META_KEY_LENGTH_MAX
        ? [`Meta key ${JSON.stringify(key)} exceeds maximum length ${META_KEY_LENGTH_MAX}`]
        : []),
      ...(Buffer.byteLength(value) > META_VALUE_LENGTH_MAX
        ? [`Meta value for key ${JSON.stringify(key)} exceeds maximum length ${META_VALUE_LENGTH_MAX}`]
        : []),
    ]),
  ];
}

/** Several problems as one text, as Consul lists them. */
export function listOf(problems: readonly string[]): string | undefined {
  if (problems.length === 0) return undefined;
  const title = problems.length === 1 ? '1 error occurred:' : `${problems.length} errors occurred:`;
  return `${title}${problems.map((problem) => `\n\t* ${problem}`).join('')}\n\n`;
}

/** The first of several checks that finds a problem. */
export function firstProblem(...checks: readonly (() => string | null | undefined)[]): string | undefined {
  for (const check of checks) {
    const problem = check();
    if (typeof problem === 'string') return problem;
  }
  return undefined;
}
