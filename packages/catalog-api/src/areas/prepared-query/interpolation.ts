import { quoteGo } from '@tribune/http-api';

/** What `${…}` can name in the texts of a query template. */
export interface Scope {
  readonly variables: ReadonlyMap<string, string>;
  /** `match(n)`: a group of the template's regular expression; '' for a missing one. */
  readonly match: (group: number) => string;
}

type Part = (scope: Scope) => string;

/** An invalid text of a template, or a name in it that does not exist. */
class InterpolationError extends Error {}

const CALL = /^match\(\s*(-?\d+)\s*\)$/;
const VARIABLE = /^[A-Za-z_][\w.]*$/;
const TEXT = /^"([^"\\]*)"$/;
const WHOLE_NUMBER = /^-?\d+$/;

/**
 * The part of HashiCorp's interpolation language that templates of queries use: `${name.full}`, `${match(1)}`, texts and whole
 * numbers. `$${` stands for `${`.
 */
export function parseInterpolation(text: string): Part {
  const parts: Part[] = [];
  let literal = '';
  let at = 0;
  const endLiteral = (): void => {
    const ended = literal;
    if (ended !== '') parts.push(() => ended);
    literal = '';
  };
  while (at < text.length) {
    const start = text.indexOf('${', at);
    if (start < 0) break;
    if (text[start - 1] === '$' && start > at) {
      literal += `${text.slice(at, start - 1)}\${`;
      at = start + 2;
      continue;
    }
    literal += text.slice(at, start);
    endLiteral();
    const end = text.indexOf('}', start);
    if (end < 0) throw new InterpolationError('expected "}" but found end of text');
    parts.push(parseExpression(text.slice(start + 2, end).trim()));
    at = end + 1;
  }
  literal += text.slice(at);
  endLiteral();
  return (scope) => parts.map((part) => part(scope)).join('');
}

function parseExpression(expression: string): Part {
  const group = CALL.exec(expression)?.[1];
  if (group !== undefined) return ({ match }) => match(Number(group));
  const quoted = TEXT.exec(expression)?.[1];
  if (quoted !== undefined) return () => quoted;
  if (WHOLE_NUMBER.test(expression)) return () => expression;
  if (VARIABLE.test(expression)) {
    return ({ variables }) => {
      const value = variables.get(expression);
      if (value === undefined) throw new InterpolationError(`unknown variable accessed: ${expression}`);
      return value;
    };
  }
  throw new InterpolationError(`expected a variable, match(n), a string or a number but found ${quoteGo(expression)}`);
}
