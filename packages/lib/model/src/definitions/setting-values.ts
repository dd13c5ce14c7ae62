import { goDurationProblem, parseGoDuration } from '@tribune/http-api';

/** The settings of a provider. As in Consul, the case of names does not matter, and numbers may be texts. */
export class SettingValues {
  private readonly given: ReadonlyMap<string, unknown>;

  constructor(config: Readonly<Record<string, unknown>>) {
    this.given = new Map(Object.entries(config).map(([name, value]) => [name.toLowerCase(), value]));
  }

  text(name: string, fallback = ''): string {
    const value = this.given.get(name.toLowerCase()) ?? '';
    if (typeof value === 'object') throw new Error(`error decoding config: '${name}' expected a string`);
    return String(value as string | number | boolean) || fallback;
  }

  flag(name: string): boolean {
    return ['true', '1'].includes(this.text(name).toLowerCase());
  }

  number(name: string, fallback: number): number {
    const text = this.text(name, String(fallback));
    const value = Number(text);
    if (!Number.isFinite(value) || value < 0) throw new Error(`error decoding config: '${name}' expected a number`);
    return value;
  }

  /** Nanoseconds. */
  duration(name: string, fallback: number): number {
    const value = this.given.get(name.toLowerCase());
    if (typeof value === 'number') return value;
    const text = this.text(name);
    const ns = text === '' ? fallback : parseGoDuration(text);
    if (ns === undefined) throw new Error(`error decoding config: '${name}' ${goDurationProblem(text)}`);
    return ns;
  }

  /** Undefined if it was not given under any of the names. */
  members(...names: readonly string[]): Readonly<Record<string, unknown>> | undefined {
    const value = names
      .map((name) => this.given.get(name.toLowerCase()))
      .find((one) => one !== undefined && one !== null);
    if (value === undefined) return undefined;
    // HCL: a block can be written more than once.
    const one: unknown = Array.isArray(value) ? value[0] : value;
    if (typeof one !== 'object' || one === null)
      throw new Error(`error decoding config: '${names[0]}' expected an object`);
    return one as Readonly<Record<string, unknown>>;
  }
}
