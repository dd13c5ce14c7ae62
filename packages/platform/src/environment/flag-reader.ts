import { OptionsError } from './options';

interface HostPort {
  readonly host: string;
  readonly port: number;
}

/** Returns the items of a list with commas between them. */
export const listOf = (text: string): string[] => text.split(',').flatMap((item) => item.trim() || []);

/** Reads the values of a program's flags, and collects their problems, so that all are reported at once. */
export class FlagReader<Name extends string> {
  readonly problems: string[] = [];

  constructor(readonly flags: Readonly<Record<Name, string>>) {}

  number(name: Name, min = 0): number {
    const value = Number(this.flags[name]);
    return value >= min ? value : this.refuse(name, `a number of ${min} or more`, min);
  }

  boolean(name: Name): boolean {
    return this.oneOf(name, ['true', 'false']) === 'true';
  }

  oneOf<T extends string>(name: Name, choices: readonly T[]): T {
    const chosen = choices.find((choice) => choice === this.flags[name]);
    return chosen ?? this.refuse(name, `one of ${choices.join(', ')}`, choices[0]!);
  }

  /** Reads `k=v,k=v`, where a value can contain `=`. */
  pairs(name: Name, items = listOf(this.flags[name])): Record<string, string> {
    const pairOf = (item: string): string[] =>
      /^([^=]+)=(.*)$/s.exec(item)?.slice(1) ?? this.refuse(name, 'name=value', [], item);
    return Object.fromEntries(items.map(pairOf)) as Record<string, string>;
  }

  address(name: Name, text: string = this.flags[name]): HostPort {
    const [, host, port] = /^(.*):(\d{0,5})$/.exec(text) ?? [];
    if (host === undefined || Number(port) > 65_535) return this.refuse(name, 'host:port', { host: '', port: 0 }, text);
    return { host: host.replace(/^\[|\]$/g, ''), port: Number(port) };
  }

  listeners(name: Name): (HostPort | { readonly path: string })[] {
    return listOf(this.flags[name]).map((text) =>
      text.startsWith('unix:') ? { path: text.slice('unix:'.length) } : this.address(name, text),
    );
  }

  refuse<T>(name: Name, rule: string, instead: T, text: string = this.flags[name]): T {
    this.problems.push(`--${name}: ${JSON.stringify(text)} is not ${rule}`);
    return instead;
  }

  /** Throws if there are problems. */
  finish(): void {
    const { problems } = this;
    if (problems.length > 0) throw new OptionsError({ code: 'OPTIONS_INVALID', problems }, problems.join('\n'));
  }
}
