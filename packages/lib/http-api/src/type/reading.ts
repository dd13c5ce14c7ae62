import type { Members } from './members';
import type { Type } from './type';

/** A manner of reading: what is converted, which spellings are known, and how problems are worded. */
export interface Reading {
  /** Without tenants, the members that name one are unknown. */
  readonly hasTenants: boolean;
  scalar<T>(given: unknown, rules: ScalarRules<T>): T;
  list<T>(given: unknown, rules: ItemRules<T>): readonly T[] | null;
  map<T>(given: unknown, rules: ItemRules<T>): Readonly<Record<string, T>> | null;
  record(given: unknown, rules: RecordRules): Readonly<Record<string, unknown>>;
}

export interface ScalarRules<T> {
  readonly goName: string;
  readonly zero: T;
  /** What Go's encoding/json makes of it. Undefined: it is of another type. */
  readonly exact: (given: unknown) => T | Problem | undefined;
  /** What was meant, where texts, numbers and booleans stand for each other. */
  readonly loose: (given: unknown) => T | Problem | undefined;
}

/** What is wrong with a value: a sentence, or how Go names what does not fit. */
export class Problem {
  constructor(
    readonly text: string,
    readonly isMisfit = false,
  ) {}
}

export interface ItemRules<T> {
  readonly goName: string;
  readonly item: Type<T>;
}

export interface RecordRules {
  /** In error texts about members. */
  readonly name: string;
  readonly goName: string;
  readonly zero: Readonly<Record<string, unknown>>;
  readonly members: Members;
  /** Consul decodes it by code of its own: see {@link JsonReading}. */
  readonly isCustom: boolean;
  /** Unknown members are no error, but in files. */
  readonly isLenient: boolean;
}
