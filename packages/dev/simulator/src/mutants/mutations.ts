import { parseSync } from '@swc/core';

/** One small change of a module's code. */
export interface Mutation {
  readonly kind: 'dropped call' | 'inverted condition' | 'changed constant';
  /** The place of the expression that it changes. */
  readonly start: number;
  readonly end: number;
}

interface SyntaxNode {
  readonly type?: string;
  readonly span: { readonly start: number; readonly end: number };
  readonly test?: SyntaxNode;
  readonly expression?: SyntaxNode;
}

/** What only logs or counts, and what the compiler has added, decides no answer. */
const IGNORED_CALL = /^(super\(|Object\.defineProperty\(exports|__|[\w.?]*\b(logger|log|metrics)\??\.)/;
const CALL = /^(Call|OptionalChaining|Await|Unary)Expression$/;

/** All possible mutations of a compiled module. */
export function mutationsOf(code: string): Mutation[] {
  // The parser counts bytes, from a base of its own.
  const program = parseSync(`;${code.replace(/[\u0080-\uffff]/g, '_')}`, { syntax: 'ecmascript' });
  const base = program.span.start + 1;
  const textOf = ({ span }: SyntaxNode): string => code.slice(span.start - base, span.end - base);
  const found: Mutation[] = [];
  const add = (kind: Mutation['kind'], { span }: SyntaxNode): void =>
    void found.push({ kind, start: span.start - base, end: span.end - base });
  const visit = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) return;
    const node = value as SyntaxNode;
    const { type, test, expression } = node;
    if (type === 'ExpressionStatement' && CALL.test(expression!.type!)) {
      if (IGNORED_CALL.test(textOf(node))) return;
      add('dropped call', expression!);
    }
    if (type === 'IfStatement' || type === 'ConditionalExpression') add('inverted condition', test!);
    if (type === 'NumericLiteral' || type === 'BooleanLiteral') {
      const start = node.span.start - base;
      const isIdiom = code.endsWith('void ', start) || /^\(0, \w+_\d\./.test(code.slice(start - 1, start + 60));
      if (!isIdiom) add('changed constant', node);
    }
    Object.values(node).forEach(visit);
  };
  visit(program);
  return found;
}

/** The texts to put before and after an expression. */
export type Wrapping = readonly [before: string, after: string];

/** A truth value is inverted, 0 and 1 are swapped, and any other number becomes ten times as large. */
export function wrappingOf({ kind, start, end }: Mutation, code: string): Wrapping {
  const text = code.slice(start, end);
  if (kind === 'dropped call') return ['false && (', ')'];
  if (kind === 'inverted condition' || text === 'true' || text === 'false') return ['!(', ')'];
  return [text === '0' || text === '1' ? '(1 - ' : '(10 * ', ')'];
}

/** Wraps several expressions at once, even if one contains another. Lines keep their numbers. */
export function wrap<M extends Mutation>(
  code: string,
  mutations: readonly M[],
  by: (one: M, code: string) => Wrapping = wrappingOf,
): string {
  const insertions = mutations
    .toSorted((one, other) => one.end - other.end)
    .flatMap((one) => by(one, code).map((text, side) => ({ at: side === 0 ? one.start : one.end, text })));
  return insertions
    .toSorted((one, other) => other.at - one.at)
    .reduce((result, { at, text }) => result.slice(0, at) + text + result.slice(at), code);
}
