import { failAt } from './hcl-error';
import type { Token } from './tokens';

const SPACE = /\s*/y;
const TOKEN = /[{}[\],:]|"(?:[^"\\\n]|\\.)*"|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null/y;

/** Splits JSON into the tokens of HCL: a colon is `=`, and `null` an empty string, as in hashicorp/hcl. */
export function jsonTokensOf(text: string): readonly Token[] {
  const tokens: Token[] = [];
  for (let at = skipSpace(text, 0); at < text.length; at = skipSpace(text, TOKEN.lastIndex)) {
    TOKEN.lastIndex = at;
    const match = TOKEN.exec(text);
    if (!match) throw failAt(text, at, text[at] === '"' ? 'string is not closed' : `unexpected ${near(text, at)}`);
    tokens.push(tokenOf(text, match[0], at));
  }
  tokens.push({ kind: 'end', text: 'end of file', at: text.length });
  return tokens;
}

const near = (text: string, at: number): string =>
  JSON.stringify(/^[\w.-]{1,20}|./su.exec(text.slice(at, at + 20))![0]);

function skipSpace(text: string, at: number): number {
  SPACE.lastIndex = at;
  SPACE.exec(text);
  return SPACE.lastIndex;
}

function tokenOf(text: string, spelling: string, at: number): Token {
  if (spelling.startsWith('"')) return { kind: 'string', text: unquoted(text, spelling, at), at };
  if (spelling === 'null') return { kind: 'string', text: '', at };
  if (spelling === 'true' || spelling === 'false') return { kind: 'bool', text: spelling, at };
  if (spelling === ':') return { kind: 'punctuation', text: '=', at };
  return { kind: /[\d-]/.test(spelling[0]!) ? 'number' : 'punctuation', text: spelling, at };
}

function unquoted(text: string, spelling: string, at: number): string {
  try {
    return JSON.parse(spelling) as string;
  } catch {
    throw failAt(text, at, 'string has a control character or an unknown escape');
  }
}
