import type * as Re2 from 're2js';
import type { Selector, Selectors } from '@tribune/http-api';
import { quoteGo } from '@tribune/http-api/text';
import { operatorsOf } from './operators';
import { parseFilter, type Expression, type Match } from './grammar';

/** Whether a row, in its JSON form, matches. */
export type RowTest = (row: object) => boolean;

/** An invalid filter, with Consul's error text. */
export class FilterError extends Error {}

/** A text exceeds the length limit for matching on the event loop. */
export class TextTooLong extends Error {}

const PREFIX = 'Failed to create boolean expression evaluator: ';

/**
 * Compiles the text of `?filter=`.
 *
 * @param textMax length limit for matched texts; {@link TextTooLong} is thrown above it
 */
export function compileFilter(text: string, fields: Selectors, textMax = Infinity): RowTest {
  const parsed = parseFilter(text);
  if ('problem' in parsed) throw new FilterError(PREFIX + parsed.problem);
  return compile(parsed.expression, fields, textMax);
}

/** What is wrong with the syntax of a filter for rows that are not known yet. */
export function filterProblem(text: string): string | undefined {
  const parsed = parseFilter(text);
  return 'problem' in parsed ? parsed.problem : undefined;
}

function compile(expression: Expression, fields: Selectors, textMax: number): RowTest {
  if (expression.kind === 'match') return compileMatch(expression, fields, textMax);
  if (expression.kind === 'not') {
    const operand = compile(expression.operand, fields, textMax);
    return (row) => !operand(row);
  }
  const operands = expression.operands.map((operand) => compile(operand, fields, textMax));
  return expression.kind === 'and'
    ? (row) => operands.every((matches) => matches(row))
    : (row) => operands.some((matches) => matches(row));
}

function compileMatch(match: Match, fields: Selectors, textMax: number): RowTest {
  const field = fieldAt(match.selector, fields);
  if (!operatorsOf(field).includes(match.operator)) {
    throw new FilterError(
      `${PREFIX}Invalid match operator ${quoteGo(match.operator)} for selector ${selectorText(match.selector)}`,
    );
  }
  const isNegative = ['Is Empty', 'Not Equal', 'Not In', 'Not Matches'].includes(match.operator);
  const test = testOf(match, field);
  const bounded = (value: unknown): boolean => {
    if (typeof value === 'string' && value.length > textMax) throw new TextTooLong();
    return test(value);
  };
  const condition: Condition = { test: textMax === Infinity ? test : bounded, holdsIfMissing: isNegative };
  const root: Selector = { kind: 'struct', members: fields };
  return (row) => follow(row, root, match.selector, 0, condition);
}

const selectorText = (path: readonly string[]): string => quoteGo(path.join('.'));

function fieldAt(path: readonly string[], fields: Selectors): Selector {
  let at: Selector = { kind: 'struct', members: fields };
  path.forEach((name, depth) => {
    const next: Selector | undefined =
      at.kind === 'map' ? at.item : 'members' in at && Object.hasOwn(at.members, name) ? at.members[name] : undefined;
    if (!next) throw new FilterError(`${PREFIX}Selector ${selectorText(path.slice(0, depth + 1))} is not valid`);
    at = next;
  });
  return at;
}

/**
 * A list matches when one of its elements does. The condition decides about a missing map key. An omitted struct
 * member has its zero value.
 */
function follow(
  value: unknown,
  field: Selector,
  path: readonly string[],
  depth: number,
  condition: Condition,
): boolean {
  if (depth === path.length) return condition.test(value);
  const name = path[depth]!;
  if (field.kind === 'structs') {
    const items = Array.isArray(value) ? (value as readonly unknown[]) : [];
    return items.some((item) => follow(item, { kind: 'struct', members: field.members }, path, depth, condition));
  }
  const inner = typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {};
  if (field.kind === 'map') {
    return Object.hasOwn(inner, name)
      ? follow(inner[name], field.item, path, depth + 1, condition)
      : condition.holdsIfMissing;
  }
  return follow(inner[name], (field as Selector & { kind: 'struct' }).members[name]!, path, depth + 1, condition);
}

interface Condition {
  readonly test: (value: unknown) => boolean;
  /** Matches a missing map key. */
  readonly holdsIfMissing: boolean;
}

function testOf(match: Match, field: Selector): (value: unknown) => boolean {
  const raw = match.value ?? '';
  switch (match.operator) {
    case 'Equal':
    case 'Not Equal':
      return negatedWhen(match.operator === 'Not Equal', equals(match, field));
    case 'In':
    case 'Not In':
      return negatedWhen(match.operator === 'Not In', (value) => contains(value, raw));
    case 'Is Empty':
    case 'Is Not Empty':
      return negatedWhen(match.operator === 'Is Not Empty', isEmpty);
    case 'Matches':
    case 'Not Matches': {
      const pattern = compilePattern(raw);
      return negatedWhen(match.operator === 'Not Matches', (value) =>
        pattern.matcher(typeof value === 'string' ? value : '').find(),
      );
    }
  }
}

const negatedWhen = (isNegated: boolean, test: (value: unknown) => boolean): ((value: unknown) => boolean) =>
  isNegated ? (value) => !test(value) : test;

function equals(match: Match, field: Selector): (value: unknown) => boolean {
  const wanted = coerce(match, field);
  const zero = field.kind === 'int' ? 0 : field.kind === 'bool' ? false : '';
  return (value) => (value ?? zero) === wanted;
}

function coerce(match: Match, field: Selector): unknown {
  const raw = match.value ?? '';
  if (field.kind === 'int') return /^[+-]?[0-9]+$/.test(raw) ? Number(raw) : invalidValue(match, 'strconv.ParseInt');
  if (field.kind !== 'bool') return raw;
  if (/^(1|t|T|true|TRUE|True)$/.test(raw)) return true;
  return /^(0|f|F|false|FALSE|False)$/.test(raw) ? false : invalidValue(match, 'strconv.ParseBool');
}

function invalidValue(match: Match, parser: string): never {
  const raw = quoteGo(match.value ?? '');
  const reason = `${parser}: parsing ${raw}: invalid syntax`;
  throw new FilterError(
    `${PREFIX}Failed to coerce value ${raw} for selector ${selectorText(match.selector)}: ${reason}`,
  );
}

function contains(value: unknown, wanted: string): boolean {
  if (typeof value === 'string') return value.includes(wanted);
  if (Array.isArray(value)) return value.includes(wanted);
  return typeof value === 'object' && value !== null && Object.hasOwn(value, wanted);
}

function isEmpty(value: unknown): boolean {
  if (Array.isArray(value)) return value.length === 0;
  return typeof value !== 'object' || value === null || Object.keys(value).length === 0;
}

function compilePattern(raw: string): ReturnType<typeof regularExpression> {
  try {
    return regularExpression(raw);
  } catch (error) {
    throw new FilterError(`${PREFIX}Failed to compile regular expression ${quoteGo(raw)}: ${(error as Error).message}`);
  }
}

/** A regular expression in RE2 syntax, matched in linear time. The library is loaded on first use, to keep the start fast. */
export function regularExpression(pattern: string): Re2.RE2JS {
  return (require('re2js') as typeof Re2).RE2JS.compile(pattern);
}
