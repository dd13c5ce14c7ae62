import { OptionsError } from '@tribune/formats/options';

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

  oneOf<T extends string>(name: Name, choices: readonly T[]): T {
    const chosen = choices.find((choice) => choice === this.flags[name]);
    return chosen ?? this.refuse(name, `one of ${choices.join(', ')}`, choices[0]!);
  }

  address(name: Name, text: string = this.flags[name]): HostPort {
    const [, host, port] = /^(.*):(\d{0,5})$/.exec(text) ?? [];
    if (host === undefined || Number(port) > 65_535) return this.refuse(name, 'host:port', { host: '', port: 0 }, text);
    return { host: host.replace(/^\[|\]$/g, ''), port: Number(port) };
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
