import { isObject } from '../json/json-value';
import { quoteGo } from '../text/quote-go';
import { Problem, type ItemRules, type Reading, type RecordRules, type ScalarRules } from './reading';
import type { Type } from './type';

/**
 * Reads maps from JSON or HCL as Consul reads configuration entries: texts, numbers and booleans are converted where the meaning is
 * clear, and names match without regard to case and underscores.
 */
export class MapReading implements Reading {
  /** Configuration entries name their tenants by rules of their own. */
  readonly hasTenants = false;
  readonly problems: string[] = [];
  /** Members that no type knows. */
  readonly unknown: string[] = [];
  private readonly path: string[] = [];

  /** Without conversions, the arguments of Envoy extensions are read. */
  constructor(private readonly converts = true) {}

  /** All problems, as Consul lists them. */
  get summary(): string | undefined {
    if (this.problems.length === 0) return undefined;
    return `decoding failed due to the following error(s):\n\n${this.problems.join('\n')}`;
  }

  /** What is wrong with the value that is being read. */
  problem(text: string): void {
    this.problems.push(`'${this.place}' ${text}`);
  }

  scalar<T>(given: unknown, { goName, zero, loose }: ScalarRules<T>): T {
    const isWrong = !this.converts && typeof given !== typeof zero;
    const value = isWrong ? undefined : loose(Array.isArray(given) && given.length === 1 ? given[0] : given);
    if (value === undefined) this.misfit(goName, given);
    else if (value instanceof Problem) this.problem(value.text);
    else return value;
    return zero;
  }

  /** A single value counts as a list of one. */
  list<T>(given: unknown, { item }: ItemRules<T>): readonly T[] | null {
    if (!this.converts && !Array.isArray(given)) {
      this.problem(`source data must be an array or slice, got ${kindOf(given)}`);
      return null;
    }
    const isEmpty = isObject(given) && Object.keys(given).length === 0;
    const items: readonly unknown[] = Array.isArray(given) ? given : isEmpty ? [] : [given];
    return items.map((one, index) => this.part(`[${index}]`, item, one));
  }

  /** A list of maps counts as one: some languages write an empty map as an empty list, and converters from HCL a block as an item. */
  map<T>(given: unknown, { goName, item }: ItemRules<T>): Readonly<Record<string, T>> | null {
    const isList = Array.isArray(given) && (given.length === 1 || this.converts);
    const maps: readonly unknown[] = isList ? given : [given];
    if (!maps.every(isObject)) {
      this.misfit(goName, given);
      return null;
    }
    const members = maps.flatMap((one) => Object.entries(one));
    return Object.fromEntries(members.map(([key, one]) => [key, this.part(`[${key}]`, item, one)]));
  }

  record(given: unknown, { zero, members }: RecordRules): Readonly<Record<string, unknown>> {
    const source: unknown = Array.isArray(given) && given.length === 1 ? given[0] : given;
    if (!isObject(source)) {
      this.problem(`expected a map or struct, got ${quoteGo(kindOf(given))}`);
      return zero;
    }
    const record: Record<string, unknown> = { ...zero };
    for (const [key, one] of Object.entries(source)) {
      const member = members.inWords(key);
      if (!member || member === 'ignored') this.unknown.push(this.placeOf(`.${key}`));
      // The exact name wins over other spellings of it.
      else if (key === member.name || !Object.hasOwn(source, member.name))
        record[member.field] = this.part(`.${member.name}`, member.type, one);
    }
    return record;
  }

  private part<T>(name: string, type: Type<T>, given: unknown): T {
    if (given === null || given === undefined) return type.zero;
    this.path.push(name);
    const value = type.read(given, this);
    this.path.pop();
    return value;
  }

  /** Where the value stands: `Sources[0].Name`. */
  private get place(): string {
    return this.placeOf('');
  }

  private placeOf(name: string): string {
    const path = this.path.join('') + name;
    return path.startsWith('.') ? path.slice(1) : path;
  }

  private misfit(expected: string, given: unknown): void {
    this.problem(`expected type '${expected}', got unconvertible type '${typeOf(given)}'`);
  }
}

function kindOf(given: unknown): string {
  if (Array.isArray(given)) return 'slice';
  if (typeof given === 'object') return 'map';
  return typeof given === 'number' ? 'float64' : typeof given === 'boolean' ? 'bool' : typeof given;
}

function typeOf(given: unknown): string {
  if (Array.isArray(given)) return '[]interface {}';
  return typeof given === 'object' ? 'map[string]interface {}' : kindOf(given);
}
