import { flagWordsOf } from '@tribune/formats/go-flags';
import { messageOf } from '@tribune/platform/coded-error';
import { FlagError, type Flag, type FlagTable, type FlagValues } from './flag';

export interface ParsedFlags<F> {
  readonly values: FlagValues<F>;
  readonly args: readonly string[];
}

/** As Go does, it reads flags up to the first argument. */
export function parseFlags<F extends FlagTable>(table: F, argv: readonly string[]): ParsedFlags<F> {
  const values: Record<string, unknown> = {};
  for (const [name, flag] of Object.entries(table)) values[name] = flag.initial;
  const flagOf = (name: string) => (Object.hasOwn(table, name) ? (table[name] as Flag<unknown>) : undefined);
  const kindOf = (name: string) => flagOf(name) && (flagOf(name)!.isSwitch ? 'switch' : 'value');
  for (const word of flagWordsOf(argv, kindOf)) {
    if ('problem' in word) throw new FlagError(word.problem);
    if ('argumentAt' in word) return { values: values as FlagValues<F>, args: argv.slice(word.argumentAt) };
    values[word.name] = read(word.name, flagOf(word.name)!, values[word.name], word.value);
  }
  return { values: values as FlagValues<F>, args: [] };
}

function read(name: string, flag: Flag<unknown>, before: unknown, given: string): unknown {
  try {
    return flag.add(before, given);
  } catch (error) {
    const what = flag.isSwitch ? 'invalid boolean value' : 'invalid value';
    const where = flag.isSwitch ? `for -${name}` : `for flag -${name}`;
    throw new FlagError(`${what} ${JSON.stringify(given)} ${where}: ${messageOf(error)}`);
  }
}
