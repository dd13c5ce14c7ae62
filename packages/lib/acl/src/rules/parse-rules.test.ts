import { lineOfRule, parseRules, RULES_LENGTH_MAX } from './parse-rules';
import { ruleText } from './rule';
import { RulesError } from './rules-error';

const textsOf = (...[text, options]: Parameters<typeof parseRules>): string[] =>
  parseRules(text, options).map(ruleText);

function errorOf(text: string): RulesError {
  try {
    parseRules(text);
  } catch (thrown) {
    if (thrown instanceof RulesError) return thrown;
    throw thrown;
  }
  throw new Error(`accepted: ${text}`);
}

describe('rules', () => {
  test('of every kind are read from HCL', () => {
    const named = ['agent', 'event', 'key', 'node', 'query', 'service', 'session'];
    const lines = named.flatMap((key) => [`${key} "a" { policy = "read" }`, `${key}_prefix "" { policy = "deny" }`]);
    lines.push(...['acl', 'keyring', 'mesh', 'operator', 'peering'].map((key) => `${key} = "write"`));
    expect(textsOf(lines.join('\n')).sort()).toEqual(lines.sort());
  });

  test.each<[string, string, string[]]>([
    ['no rules', ' \n', []],
    ['names inside of a block', 'key { "a" { policy = "list" } }', ['key "a" { policy = "list" }']],
    ['an object', 'key = { a = { policy = "read" } }', ['key "a" { policy = "read" }']],
    ['any case', 'KEY "A" { Policy = "Read" }', ['key "A" { policy = "read" }']],
    ['an empty value for nothing', 'acl = "" operator = "read"', ['operator = "read"']],
    [
      'nothing in other letters for a whole resource',
      'operator = "Read" mesh = "WRITE" acl = "Deny"',
      ['acl = "deny"'],
    ],
    [
      'no unknown keys',
      'namespace "x" { acl = "write" } key "a" { policy = "read" b = 1 }',
      ['key "a" { policy = "read" }'],
    ],
    ['no former rules for identities', 'identity "a" { policy = "x" } identity_prefix "" { policy = "read" }', []],
    [
      'JSON',
      '{"key": {"a": {"policy": "read"}, "b": {"policy": "deny"}}, "acl": "read"}',
      ['acl = "read"', 'key "a" { policy = "read" }', 'key "b" { policy = "deny" }'],
    ],
    [
      'JSON with lists',
      ' {"node": [{"a": {"policy": "read"}}, {"b": [{"policy": "read"}]}], "mesh": null}',
      ['node "a" { policy = "read" }', 'node "b" { policy = "read" }'],
    ],
    [
      'intentions',
      'service "a" { policy = "write" intentions = "deny" }',
      ['service "a" { policy = "write", intentions = "deny" }'],
    ],
  ])('%s', (_, text, expected) => expect(textsOf(text)).toEqual(expected));

  test.each<[string, string, number, number]>([
    ['acl = "list"', 'Invalid acl policy: "list"', 1, 7],
    ['\nagent "a" { policy = "x" }', 'Invalid agent policy: &acl.AgentRule{Node:"a", Policy:"x"}', 2, 22],
    [
      'key "a" {}',
      'Invalid key policy: &acl.KeyRule{Prefix:"a", Policy:"", EnterpriseRule:acl.EnterpriseRule{}}',
      1,
      5,
    ],
    [
      '{"service_prefix": {"a": {"policy": "read",\n "intentions": "list"}}}',
      'Invalid service_prefix intentions policy: &acl.ServiceRule{Name:"a", Policy:"read", Intentions:"list", EnterpriseRule:acl.EnterpriseRule{}}',
      2,
      16,
    ],
    ['event_prefix "a" { policy = "" }', 'Invalid event_prefix policy: &acl.EventRule{Event:"a", Policy:""}', 1, 29],
    ['query "a" { policy = 1 }', 'Invalid query policy: &acl.PreparedQueryRule{Prefix:"a", Policy:"1"}', 1, 22],
  ])('%j is refused with the text of Consul and the place', (text, sentence, line, column) => {
    const error = errorOf(text);
    expect(error.message).toBe(`${sentence} (line ${line}, column ${column})`);
    expect(error.detail).toEqual({ code: 'RULES_INVALID', line, column });
  });

  test.each<[string, string]>([
    ['line 1, column 10: expected a key, found end of file', 'key "a" {'],
    ['line 1, column 15: expected "," or "}", found end of file', '{"acl": "read"'],
    ['line 1, column 5: acl must be a string', 'acl { policy = "read" }'],
    ['line 1, column 1: acl has no names', 'acl "a" { policy = "read" }'],
    ['line 1, column 20: policy must be a string', 'key "a" { policy = true }'],
    ['line 1, column 7: key must be a block: key "name" { policy = "read" }', 'key = "a"'],
    [
      'line 2, column 1: The argument "acl" was already set. Each argument can only be defined once',
      'acl = "read"\nacl = "deny"',
    ],
    ['line 1, column 106: nested deeper than 100 levels', 'a = '.padEnd(1000, '[')],
    [`longer than ${RULES_LENGTH_MAX} characters`, '#'.repeat(RULES_LENGTH_MAX + 1)],
  ])('are refused if they cannot be read: %s', (problem, text) =>
    expect(errorOf(text).message).toBe(`Failed to parse ACL rules: ${problem}`),
  );

  test('of stored policies may repeat an argument', () => {
    expect(textsOf('acl = "read" acl = "deny"', { allowsRepeated: true })).toEqual(['acl = "deny"']);
  });
});

test.each([
  ['key_prefix "a/" {\n  policy = "write"\n}\n\nkey_prefix "b/" {\n  policy = "deny"\n}', 6],
  ['key_prefix "b/" { policy = "read" }\nkey_prefix "b/" { policy = "deny" }', 2],
  ['{\n"key_prefix": {\n"b/": { "policy": "deny" } } }', 3],
  ['key "b/" { policy = "deny" }', undefined],
])('%j has the rule in line %s', (text, line) =>
  expect(lineOfRule(text, 'key_prefix "b/" { policy = "deny" }')).toBe(line),
);
