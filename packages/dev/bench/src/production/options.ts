/** The command line that the benchmarks in production shape share. */
import { parseArgs } from 'node:util';
import { TRIBUNE } from '../agents/comparison';
import { identify, type Program, refuse, requireTool, type Tool } from './programs';

interface Option {
  /** A number makes it a positive whole number, and `false` a flag. */
  readonly default: number | string | false;
  readonly meaning: string;
}

type Values = Readonly<Record<string, number | string | boolean>>;

export interface Command<Part extends string, Own extends Values> {
  readonly description: string;
  /** `--only` chooses among these. Without parts, there is no such option. */
  readonly parts: Readonly<Record<Part, object & { readonly tool?: Tool }>>;
  readonly options: Readonly<Record<keyof Own, Option>>;
}

export interface Invocation<Part extends string, Own extends Values> {
  readonly programs: readonly Program[];
  readonly only: readonly Part[];
  readonly values: Own;
}

type Options = Readonly<Record<string, Option>>;

const commonOptions = (parts: readonly string[]): Options => ({
  ...(parts.length > 0 && { only: { default: parts.join(), meaning: 'measures only these' } }),
  bin: { default: '', meaning: 'the command of Tribune; default: the build of this repository' },
  beside: { default: 'consul', meaning: 'the command of the other program, or "none"' },
});

function usageOf(description: string, options: Options): string {
  const lines = Object.entries(options).map(([name, option]) => {
    const example = option.default === false ? '' : String(option.default) || 'VALUE';
    return `  ${`--${name} ${example}`.padEnd(18)}  ${option.meaning}`;
  });
  return [description, ...lines].join('\n');
}

function givenIn(argv: readonly string[], options: Options): Partial<Values> {
  const types = Object.entries(options).map(
    ([name, option]) => [name, { type: option.default === false ? 'boolean' : 'string' }] as const,
  );
  try {
    return parseArgs({ args: [...argv], options: { ...Object.fromEntries(types), help: { type: 'boolean' } } }).values;
  } catch (error) {
    return refuse(`${(error as Error).message}. --help lists the options.`);
  }
}

function valueOf(name: string, option: Option, given: Values[string] = option.default): Values[string] {
  if (typeof option.default !== 'number') return given;
  if (!/^[1-9]\d*$/.test(String(given))) refuse(`--${name} needs a positive whole number, not "${given}".`);
  return Number(given);
}

/** Reads the options, and checks that the programs and tools exist. After `--help` it returns nothing. */
export function invocationOf<Part extends string, Own extends Values>(
  argv: readonly string[],
  command: Command<Part, Own>,
): Invocation<Part, Own> | undefined {
  const parts = Object.keys(command.parts) as Part[];
  const options: Options = { ...commonOptions(parts), ...command.options };
  const given = givenIn(argv, options);
  if (given.help) return void console.log(usageOf(command.description, options));
  const values = Object.fromEntries(
    Object.entries(options).map(([name, option]) => [name, valueOf(name, option, given[name])]),
  );
  const only = parts.length > 0 ? chosen(parts, String(values.only).split(',')) : [];
  for (const tool of new Set(only.flatMap((part) => command.parts[part].tool ?? []))) requireTool(tool);
  const programs = [identify('bin', String(values.bin) || TRIBUNE)];
  if (values.beside !== 'none') programs.push(identify('beside', String(values.beside)));
  return { programs, only, values: values as Own };
}

function chosen<Part extends string>(parts: readonly Part[], names: readonly string[]): Part[] {
  const unknown = names.find((name) => !parts.includes(name as Part));
  if (unknown !== undefined) refuse(`--only knows ${parts.join(', ')}, but not "${unknown}".`);
  return parts.filter((part) => names.includes(part));
}
