import { isObject } from '../json/json-value';
import { NumberLiteral } from '../json/parse-json';
import { quoteGo } from '../text/quote-go';
import { Problem, type ItemRules, type Reading, type RecordRules, type ScalarRules } from './reading';
import type { Type } from './type';

/** What is wrong with a member, in Go's words. */
export interface MemberProblem {
  /** `Checks[0].Interval` */
  readonly path: string;
  readonly text: string;
}

type Members = Readonly<Record<string, unknown>>;

/** Reads as Go's encoding/json: names match without regard to case, the last of two equal ones wins, nothing is converted. */
export class JsonReading implements Reading {
  /** Reading continues after a problem. */
  readonly problems: MemberProblem[] = [];
  private structName: string | undefined;
  /** As Go's error texts name it. */
  private readonly fields: string[] = [];
  private readonly path: (string | number)[] = [];
  private isCustom = false;

  /**
   * @param isStrict unknown members are errors
   * @param isFile members can be written in snake case. Converters from HCL write each block as a list of one, and some programs an
   * empty map as `[]`: both are read as they are meant
   */
  constructor(
    private readonly isStrict: boolean,
    private readonly isFile = false,
    readonly hasTenants = false,
  ) {}

  /** Go reports no other. */
  get firstProblem(): string | undefined {
    return this.problems[0]?.text;
  }

  scalar<T>(written: unknown, { goName, zero, exact }: ScalarRules<T>): T {
    const given = this.meant(written);
    // Files have no numbers of nanoseconds.
    const isBare = this.isFile && goName === 'time.Duration' && typeof given !== 'string';
    const value = isBare ? undefined : exact(given);
    if (value === undefined) this.misfit(kindOf(given), isBare ? 'string' : goName);
    else if (!(value instanceof Problem)) return value;
    else if (value.isMisfit) this.misfit(value.text, goName);
    else this.report(value.text);
    return zero;
  }

  list<T>(given: unknown, { goName, item }: ItemRules<T>): readonly T[] | null {
    if (Array.isArray(given)) return given.map((one, index) => this.part(index, item, one));
    this.misfit(kindOf(given), goName);
    return null;
  }

  map<T>(written: unknown, { goName, item }: ItemRules<T>): Readonly<Record<string, T>> | null {
    const given = this.meant(written);
    if (isJsonObject(given)) {
      const members = Object.entries(given);
      return Object.fromEntries(members.map(([key, one]) => [key, this.part(key, item, one)]));
    }
    this.misfit(kindOf(given), goName);
    return null;
  }

  record(written: unknown, rules: RecordRules): Members {
    const given = this.meant(written);
    if (!isJsonObject(given)) {
      this.misfit(kindOf(given), rules.goName);
      return rules.zero;
    }
    return rules.isCustom ? this.custom(given, rules) : this.members(given, rules);
  }

  report(text: string, key?: string): void {
    this.problems.push({ path: pathOf(key === undefined ? this.path : [...this.path, key]), text });
  }

  private meant(given: unknown): unknown {
    return this.isFile && Array.isArray(given) && given.length < 2 ? (given[0] ?? {}) : given;
  }

  private part<T>(name: string | number, type: Type<T>, given: unknown): T {
    this.path.push(name);
    const value = type.read(given ?? null, this);
    this.path.pop();
    return value;
  }

  private misfit(given: string, goName: string): void {
    const place = this.structName === undefined ? 'Go value' : `Go struct field ${this.goField}`;
    this.report(`json: cannot unmarshal ${given} into ${place} of type ${goName}`);
  }

  /** `NodeService.Service.Port` */
  private get goField(): string {
    const fields = this.fields.filter((name, index) => name !== ALIAS || !isBesideAlias(this.fields[index + 1] ?? ''));
    return [this.structName, ...fields].join('.');
  }

  /** A type with an `UnmarshalJSON` of its own in Consul. Inside of another struct, error texts name that one. */
  private custom(given: Members, rules: RecordRules): Members {
    const outer = this.isCustom;
    this.isCustom = this.structName !== undefined;
    this.fields.push(ALIAS);
    const record = this.members(given, rules);
    this.fields.pop();
    this.isCustom = outer;
    return record;
  }

  /** Error texts name the innermost struct and the whole path. */
  private members(given: Members, { name, zero, members, isLenient }: RecordRules): Members {
    const outer = this.structName;
    if (!this.isCustom) this.structName = name;
    const record: Record<string, unknown> = { ...zero };
    for (const key of Object.keys(given)) {
      const member = this.isFile ? members.inWords(key) : members.inJson(key);
      if (member === undefined) {
        if (this.isStrict && (!isLenient || this.isFile)) this.report(`json: unknown field ${quoteGo(key)}`, key);
      } else if (member !== 'ignored') {
        this.fields.push(member.name);
        const value = this.part(member.name, member.type, given[key]);
        if (member.field !== '') record[member.field] = value;
        this.fields.pop();
      }
    }
    this.structName = outer;
    return record;
  }
}

/** What Go's error texts call the type inside of one with an `UnmarshalJSON`. */
const ALIAS = 'Alias';
/** Other spellings of members stand beside that type. */
const isBesideAlias = (name: string): boolean => name === 'args' || name.includes('_');

const pathOf = (parts: readonly (string | number)[]): string =>
  parts
    .map((part) => (typeof part === 'number' ? `[${part}]` : `.${part}`))
    .join('')
    .replace(/^\./, '');

const isJsonObject = (given: unknown): given is Members => isObject(given) && !(given instanceof NumberLiteral);

function kindOf(given: unknown): string {
  if (given instanceof NumberLiteral || typeof given === 'bigint') return 'number';
  if (Array.isArray(given)) return 'array';
  return typeof given === 'boolean' ? 'bool' : typeof given;
}
