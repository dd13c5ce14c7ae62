import { calculate, sameType, toBoolean, toInteger, toText, type Value } from './interpolation-values';

/** What `${…}` can name in the texts of a template. */
export interface Scope {
  readonly variables: ReadonlyMap<string, string>;
  /** `match(n)`: a group of the template's regular expression; '' for a missing one. */
  readonly match: (group: number) => string;
}

type Expression<Result = Value> = (scope: Scope) => Result;

/** A template exceeds a limit that Consul does not have. */
export class TemplateLimitError extends Error {}

const NESTING_MAX = 32;

/** The binary operators, from the lowest precedence to the highest. */
const OPERATORS = [/\|\|/y, /&&/y, /[=!]=/y, /[<>]=?/y, /[+-]/y, /[*/%]/y];
const SPACE = /[ \t\r\n]*/y;
const NUMBER = /\d+(\.\d+)?/y;
const NAME = /[\p{L}_][\p{L}\p{N}\p{M}_.-]*/uy;
const LITERAL = /\$\$|\$(?!\{)|[^$]+/y;
const QUOTED_LITERAL = /\$\$|\$(?!\{)|\\[\\n"]|[^$\\"]+/y;
const ESCAPES: ReadonlyMap<string, string> = new Map([
  ['\\\\', '\\'],
  ['\\n', '\n'],
  ['\\"', '"'],
]);

/**
 * Parses a text in HashiCorp's interpolation language (HIL): `${name.full}`, `${match(1)}`, strings, numbers, operators and
 * conditions. `$$` stands for `$`.
 */
export const parseInterpolation = (text: string): Expression<string> => new Parser(text).sequence(false);

class Parser {
  private at = 0;
  private nesting = 0;

  constructor(private readonly text: string) {}

  /** Reads literal text and interpolations, up to the closing quote or the end. */
  sequence(isQuoted: boolean): Expression<string> {
    const parts: Expression[] = [];
    while (isQuoted ? !this.takeExactly('"') : this.at < this.text.length)
      parts.push(this.takeExactly('${') ? this.enclosed('}') : this.literal(isQuoted));
    return (scope) => parts.map((part) => toText(part(scope))).join('');
  }

  private literal(isQuoted: boolean): Expression {
    const piece = this.match(isQuoted ? QUOTED_LITERAL : LITERAL) ?? this.fail('the rest of a string');
    const text = piece === '$$' ? '$' : ((isQuoted ? ESCAPES.get(piece) : undefined) ?? piece);
    return () => text;
  }

  private enclosed(end: string): Expression {
    const expression = this.nested(() => this.conditional());
    return this.take(end) ? expression : this.fail(`"${end}"`);
  }

  /** As in HIL, both branches are evaluated, and the result has their common type. */
  private conditional(): Expression {
    const condition = this.binary(0);
    if (!this.take('?')) return condition;
    const ifTrue = this.enclosed(':');
    const ifFalse = this.nested(() => this.conditional());
    return (scope) => sameType(ifTrue(scope), ifFalse(scope))[toBoolean(condition(scope)) ? 0 : 1];
  }

  private binary(level: number): Expression {
    const pattern = OPERATORS[level];
    if (!pattern) return this.term();
    const first = this.binary(level + 1);
    const rest: (readonly [operator: string, operand: Expression])[] = [];
    for (let operator; (operator = this.token(pattern)) !== undefined;) rest.push([operator, this.binary(level + 1)]);
    if (rest.length === 0) return first;
    return (scope) => rest.reduce((left, [operator, right]) => calculate(operator, left, right(scope)), first(scope));
  }

  private term(): Expression {
    if (this.take('(')) return this.enclosed(')');
    if (this.take('"')) return this.sequence(true);
    if (this.take('-')) return this.unary('-', 0n);
    if (this.take('!')) return this.unary('==', false);
    const digits = this.token(NUMBER);
    if (digits === undefined) return this.named(this.token(NAME) ?? this.fail('an expression'));
    const number = digits.includes('.') ? Number(digits) : toInteger(digits.replace(/^0+(?=\d)/, ''));
    return () => number;
  }

  private unary(operator: string, left: Value): Expression {
    const operand = this.nested(() => this.term());
    return (scope) => calculate(operator, left, operand(scope));
  }

  private named(name: string): Expression {
    if (name === 'true' || name === 'false') return () => name === 'true';
    if (this.take('(')) return this.call(name);
    return ({ variables }) => {
      const value = variables.get(name);
      if (value === undefined) throw new Error(`unknown variable accessed: ${name}`);
      return value;
    };
  }

  private call(name: string): Expression {
    if (name !== 'match') throw new Error(`expected the function match but found ${JSON.stringify(name)}`);
    const group = this.nested(() => this.conditional());
    this.take(',');
    return this.take(')') ? (scope) => scope.match(Number(toInteger(group(scope)))) : this.fail('")"');
  }

  private nested(parse: () => Expression): Expression {
    if (++this.nesting > NESTING_MAX) throw new TemplateLimitError(`nested more than ${NESTING_MAX} levels deep`);
    const expression = parse();
    this.nesting--;
    return expression;
  }

  private take(symbol: string): boolean {
    this.match(SPACE);
    return this.takeExactly(symbol);
  }

  private takeExactly(symbol: string): boolean {
    const isNext = this.text.startsWith(symbol, this.at);
    if (isNext) this.at += symbol.length;
    return isNext;
  }

  private token(pattern: RegExp): string | undefined {
    this.match(SPACE);
    return this.match(pattern);
  }

  private match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text)?.[0];
    this.at += found?.length ?? 0;
    return found;
  }

  private fail(expected: string): never {
    const found = this.at < this.text.length ? JSON.stringify(this.text[this.at]) : 'end of text';
    throw new Error(`expected ${expected} but found ${found}`);
  }
}
