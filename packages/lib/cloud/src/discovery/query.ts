/** A provider's arguments by name. Those that are not given are absent. */
export type Arguments = Readonly<Record<string, string | undefined>>;

export const EXEC = 'exec=';

/** A key or a value is a word without spaces, quotes and `=`, or a string in double quotes. */
const TEXT = String.raw`"(?:[^"\\]|\\.)*"|[^\s"=]+`;
const PAIR = new RegExp(String.raw`\s*(${TEXT})\s*=\s*(${TEXT})(?=\s|$)`, 'y');

/** Reads pairs such as `provider=aws tag_key="a b"`. No error repeats a value, since it can be a secret. */
export function argumentsOf(query: string): Arguments {
  const pairs = new Map<string, string>();
  const text = query.trim();
  for (let at = 0; at < text.length; at = PAIR.lastIndex) {
    PAIR.lastIndex = at;
    const [, key, value] = PAIR.exec(text) ?? [];
    if (key === undefined) throw new Error(mistakeIn(text, at));
    if (pairs.has(unquoted(key))) throw new Error(`${unquoted(key)} is given twice`);
    pairs.set(unquoted(key), unquoted(value!));
  }
  return Object.fromEntries(pairs);
}

function mistakeIn(text: string, at: number): string {
  const rest = text.slice(at).trimStart();
  const [, key, value = ''] = /^(\w+)\s*=(.*)$/s.exec(rest) ?? [];
  if (key === undefined) return `expected key=value at character ${text.length - rest.length + 1}`;
  if (value.startsWith('"')) return `the quotes around the value of ${key} are unbalanced`;
  if (value === '' || /^\s/.test(value)) return `${key} has no value`;
  return `the value of ${key} needs double quotes, because it contains = or "`;
}

function unquoted(text: string): string {
  if (!text.startsWith('"')) return text;
  try {
    return JSON.parse(
      text.replace(/\\(?:x([\da-f]{2})|.)/gi, (all, hex?: string) => (hex ? `\\u00${hex}` : all)),
    ) as string;
  } catch {
    throw new Error('a value in double quotes has an invalid escape; write a backslash as \\\\');
  }
}
