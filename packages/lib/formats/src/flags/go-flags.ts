/** A flag with its value, a mistake, or the position of an argument that is no flag. */
export type FlagWord =
  | { readonly name: string; readonly value: string }
  | { readonly problem: string }
  | { readonly argumentAt: number };

/** Says whether a flag stands alone or takes a value. It returns undefined for an unknown name. */
export type KindOfFlag = (name: string) => 'switch' | 'value' | undefined;

/**
 * Splits a command line as Go's `flag` package does: one dash or two, `-name value` or `-name=value`, switches alone,
 * and only arguments after `--`. Go stops at the first argument or mistake; here the caller decides.
 */
export function* flagWordsOf(argv: readonly string[], kindOf: KindOfFlag): Generator<FlagWord> {
  let hasEnded = false;
  for (let at = 0; at < argv.length; at++) {
    const word = argv[at]!;
    const [, name, inline] = /^--?([^=-][^=]*)(?:=(.*))?$/s.exec(word) ?? [];
    if (hasEnded || !word.startsWith('-') || word === '-') yield { argumentAt: at };
    else if (word === '--') hasEnded = true;
    else if (name === undefined) yield { problem: `bad flag syntax: ${word}` };
    else if (!kindOf(name)) yield { problem: `flag provided but not defined: -${name}` };
    else {
      const value = inline ?? (kindOf(name) === 'switch' ? 'true' : argv[++at]);
      yield value === undefined ? { problem: `flag needs an argument: -${name}` } : { name, value };
    }
  }
}

const TRUE = new Set(['1', 't', 'T', 'true', 'TRUE', 'True']);
const FALSE = new Set(['0', 'f', 'F', 'false', 'FALSE', 'False']);

/** Go's `strconv.ParseBool`. */
export function parseBool(text: string): boolean {
  if (TRUE.has(text)) return true;
  if (FALSE.has(text)) return false;
  throw new Error(`strconv.ParseBool: parsing ${JSON.stringify(text)}: invalid syntax`);
}
