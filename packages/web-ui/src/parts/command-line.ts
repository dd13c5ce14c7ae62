import type { Address } from '../api/request';

/** A command of `tribune` that does the same as a button. */
export interface CommandLine {
  /** `catalog drain` */
  readonly name: string;
  /** Those without a value are left out, and one with a list is repeated. */
  readonly flags?: Readonly<Record<string, string | readonly string[] | number | boolean | undefined>>;
  readonly args?: readonly string[];
}

/** For a shell: names come from strangers, and somebody runs this. */
export const quoted = (text: string): string =>
  /^[\w.:/=-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;

/** `tribune catalog drain -enable -node=web-3` */
export function commandText({ name, flags = {}, args = [] }: CommandLine): string {
  const all = Object.entries(flags).flatMap(([flag, value]) => [value].flat().map((one) => [flag, one] as const));
  const given = all.filter(([, value]) => value !== undefined && value !== '' && value !== false);
  const texts = given.map(([flag, value]) => `-${flag}${value === true ? '' : `=${quoted(String(value))}`}`);
  return ['tribune', name, ...texts, ...args.map(quoted)].join(' ');
}

/** A call of the HTTP API, for what `tribune` has no command. */
export interface CallLine extends Address {
  readonly body?: object;
}

/** The token comes from the environment. `origin` is where the API is. */
export function callText({ method, path, body }: Omit<CallLine, 'query'>, origin: string, hasToken: boolean): string {
  const token = hasToken ? ' -H "X-Consul-Token: $CONSUL_HTTP_TOKEN"' : '';
  return `curl -X ${method}${token} ${quoted(origin + path)}${body ? ` -d ${quoted(JSON.stringify(body))}` : ''}`;
}
