import { callBuiltin, isBuiltin, isTrue } from './builtins';
import { callFunction, type Value } from './functions';
import type { InterfaceAddress } from './interfaces';

/** What a pipeline can refer to. `$` is among the variables. */
export interface Scope {
  readonly machine: () => readonly InterfaceAddress[];
  readonly dot: () => Value;
  readonly variables: Map<string, { value: () => Value }>;
}

export type Pipeline = (scope: Scope) => Value;

type Token = { readonly kind: 'name' | 'text' | 'integer' | 'reference' | 'mark'; readonly text: string };

export const STRING = String.raw`"(?:[^"\\]|\\.)*"|` + '`[^`]*`';
const TOKEN = new RegExp(
  String.raw`\s*(?:(${STRING})|([+-]?\d+\b)|([A-Za-z_]\w*)|(\$\w*(?:\.\w+)?|\.\w*)|([|()]))\s*`,
  'y',
);

/** Reads commands such as `GetAllInterfaces | attr "address"`: each gets the result of the one before as its last argument. */
export const parsePipeline = (text: string): Pipeline => new Parser(tokensOf(text.trim())).whole();

function tokensOf(action: string): readonly Token[] {
  const tokens: Token[] = [];
  TOKEN.lastIndex = 0;
  for (let at = 0; at < action.length; at = TOKEN.lastIndex) {
    const match = TOKEN.exec(action);
    if (!match) throw new Error(`unexpected ${JSON.stringify(action.slice(at))} in template`);
    const [, string, integer, name, reference, mark] = match;
    if (string !== undefined) tokens.push({ kind: 'text', text: unquoted(string) });
    else if (integer !== undefined) tokens.push({ kind: 'integer', text: integer });
    else if (name !== undefined) tokens.push({ kind: 'name', text: name });
    else if (reference !== undefined) tokens.push({ kind: 'reference', text: reference });
    else tokens.push({ kind: 'mark', text: mark! });
  }
  return tokens;
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r' };
const unquoted = (string: string): string =>
  string.startsWith('`')
    ? string.slice(1, -1)
    : string.slice(1, -1).replace(/\\(.)/gs, (_, code: string) => ESCAPES[code] ?? code);

class Parser {
  private at = 0;

  constructor(private readonly tokens: readonly Token[]) {}

  whole(): Pipeline {
    const pipeline = this.pipeline();
    if (this.token) throw new Error(`unexpected ${JSON.stringify(this.token.text)} in template`);
    return pipeline;
  }

  private get token(): Token | undefined {
    return this.tokens[this.at];
  }

  private isAtEndOfCommand(): boolean {
    return !this.token || (this.token.kind === 'mark' && '|)'.includes(this.token.text));
  }

  private takes(mark: string): boolean {
    if (this.token?.kind !== 'mark' || this.token.text !== mark) return false;
    this.at += 1;
    return true;
  }

  private pipeline(): Pipeline {
    let pipeline = this.command([]);
    while (this.takes('|')) pipeline = this.command([pipeline]);
    return pipeline;
  }

  private command(piped: readonly Pipeline[]): Pipeline {
    if (this.token?.kind !== 'name') {
      if (piped.length > 0) throw new Error('a function must follow "|" in a template');
      return this.operand();
    }
    const name = this.token.text;
    this.at += 1;
    const given: Pipeline[] = [];
    while (!this.isAtEndOfCommand()) given.push(this.operand());
    return call(name, [...given, ...piped]);
  }

  private operand(): Pipeline {
    if (this.takes('(')) {
      const pipeline = this.pipeline();
      if (!this.takes(')')) throw new Error('unclosed "(" in template');
      return pipeline;
    }
    const { token } = this;
    if (!token || token.kind === 'mark') throw new Error('missing value in template');
    this.at += 1;
    if (token.kind === 'name') return call(token.text, []);
    if (token.kind === 'reference') return (scope) => referredTo(token.text, scope);
    return () => (token.kind === 'integer' ? Number(token.text) : token.text);
  }
}

function call(name: string, given: readonly Pipeline[]): Pipeline {
  if ((name === 'or' || name === 'and') && given.length > 0) return (scope) => firstThatIs(name === 'or', given, scope);
  return (scope) => {
    const values = given.map((one) => one(scope));
    return isBuiltin(name) ? callBuiltin(name, values) : callFunction(name, values, scope.machine);
  };
}

/** Later arguments are not evaluated. Without such a value, the result is the last one. */
function firstThatIs(truth: boolean, [first, ...rest]: readonly Pipeline[], scope: Scope): Value {
  const value = first!(scope);
  return isTrue(value) === truth || rest.length === 0 ? value : firstThatIs(truth, rest, scope);
}

function referredTo(reference: string, { dot, variables }: Scope): Value {
  const [name = '', field = ''] = reference.split('.');
  const value = name === '' ? dot() : variables.get(name)?.value();
  if (value === undefined) throw new Error(`undefined variable ${JSON.stringify(name)}`);
  if (field === '') return value;
  if (field === 'Name' && typeof value === 'object' && value.length === 1) return value[0]!.name;
  throw new Error(`the field .${field} is not supported in address templates; use attr`);
}
