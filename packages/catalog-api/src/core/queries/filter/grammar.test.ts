import { parseFilter } from './grammar';

const WANTED_VALUE = '"-", "0", "\\"", "`", [ \\t\\r\\n], [1-9] or [a-zA-Z]';

describe('filter language', () => {
  test.each([
    ['Node ==', `1:8 (7): no match found, expected: ${WANTED_VALUE}`],
    [
      'Node f1',
      '1:6 (5): no match found, expected: "!=", "==", "contains", "in", "is", "matches", "not" or [ \\t\\r\\n]',
    ],
    ['()', `1:2 (1): no match found, expected: "(", "-", "0", "\\"", "\`", "not", [ \\t\\r\\n], [1-9] or [a-zA-Z]`],
    ['(Node == f1', '1:12 (11): rule "grouping": Unmatched parentheses'],
    ['Node == f1 AND ServicePort == 10', '1:12 (11): no match found, expected: "and", "or", [ \\t\\r\\n] or EOF'],
    ['NodeMeta.`with-dash` == y', '1:10 (9): no match found, expected: [a-zA-Z]'],
    ["Node == 'f1'", `1:9 (8): no match found, expected: ${WANTED_VALUE}`],
  ])('%s has the same error text as in Consul', (text, problem) => {
    expect(parseFilter(text)).toEqual({ problem });
  });

  test('and binds tighter than or', () => {
    expect(parseFilter('a == 1 or b == 2 and c == 3')).toMatchObject({
      expression: { kind: 'or', operands: [{ selector: ['a'] }, { kind: 'and' }] },
    });
  });

  test('a nesting ends that would never do so in exponential time', () => {
    const depth = 100;
    expect(parseFilter(`${'('.repeat(depth)}a == 1${')'.repeat(depth)}`)).toHaveProperty('expression');
  });

  test.each(['(', 'not '])('%j repeated ten thousand times is an error, not a stack overflow', (opening) => {
    const closing = opening === '(' ? ')' : '';
    expect(parseFilter(`${opening.repeat(10_000)}a == 1${closing.repeat(10_000)}`)).toEqual({
      problem: 'the expression is nested too deeply',
    });
  });

  test('a long chain of operators is parsed as a flat list', () => {
    const parsed = parseFilter(Array.from({ length: 4_000 }, () => 'a == 1').join(' or '));
    expect('expression' in parsed && parsed.expression.kind === 'or' && parsed.expression.operands).toHaveLength(4_000);
  });
});
