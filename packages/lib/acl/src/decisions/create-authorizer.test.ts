import type { Authorizer, Permission, Resource } from '../authorizer';
import { parseRules } from '../rules/parse-rules';
import { createAuthorizer, type AuthorizerOptions } from './create-authorizer';

const MANAGEMENT = `
acl = "write" keyring = "write" operator = "write" mesh = "write" peering = "write"
agent_prefix "" { policy = "write" }
event_prefix "" { policy = "write" }
key_prefix "" { policy = "write" }
node_prefix "" { policy = "write" }
query_prefix "" { policy = "write" }
service_prefix "" { policy = "write" intentions = "write" }
session_prefix "" { policy = "write" }`;

function authorize(rules: string | readonly string[], options: Partial<AuthorizerOptions> = {}): Authorizer {
  const policies = [rules].flat().map((text, n) => ({ id: `${n}`, name: `policy-${n}`, rules: parseRules(text) }));
  return createAuthorizer(policies, { defaultPolicy: 'deny', enableKeyListPolicy: true, ...options });
}

/** The permissions that a token has for a name: `rlw`. */
function rights(authorizer: Authorizer, resource: Resource, name?: string): string {
  const permissions: readonly Permission[] = ['read', 'list', 'write'];
  return permissions.map((p) => (authorizer.allows(resource, p, name) ? p[0]! : '-')).join('');
}

describe('an authorizer', () => {
  test('prefers the exact name to a prefix, and the longest prefix', () => {
    const authorizer = authorize(`
      key_prefix "" { policy = "read" }
      key_prefix "app/" { policy = "write" }
      key_prefix "app/secret/" { policy = "deny" }
      key "app/secret/hint" { policy = "list" }`);
    expect(rights(authorizer, 'key', 'other')).toBe('r--');
    expect(rights(authorizer, 'key', 'app/a')).toBe('rlw');
    expect(rights(authorizer, 'key', 'app/secret/a')).toBe('---');
    expect(rights(authorizer, 'key', 'app/secret/hint')).toBe('rl-');
    expect(rights(authorizer, 'key', 'app/secret/hints')).toBe('---');
  });

  test('has the rules of a service for its named ports, unless there are some for the port', () => {
    const authorizer = authorize(`
      service_prefix "" { policy = "read" }
      service "api" { policy = "write" intentions = "write" }
      service "db" { policy = "deny" }
      service "db:metrics" { policy = "read" }`);
    const names = ['api:admin', 'db:admin', 'db:metrics', 'web:admin'];
    expect(names.map((name) => rights(authorizer, 'service', name))).toEqual(['rlw', '---', 'r--', 'r--']);
    expect(rights(authorizer, 'intention', 'api:admin')).toBe('rlw');
  });

  test('combines policies: deny wins over write, write over list, list over read', () => {
    const policy = (access: string): string => `key "a" { policy = "${access}" }`;
    expect(rights(authorize(['read', 'list'].map(policy)), 'key', 'a')).toBe('rl-');
    expect(rights(authorize(['write', 'list'].map(policy)), 'key', 'a')).toBe('rlw');
    expect(rights(authorize(['write', 'deny', 'read'].map(policy)), 'key', 'a')).toBe('---');
  });

  test('leaves to the default policy what no rule is about, except access control itself', () => {
    const allow = authorize('node "a" { policy = "read" }', { defaultPolicy: 'allow' });
    expect(rights(allow, 'node', 'a')).toBe('r--');
    expect(rights(allow, 'node', 'b')).toBe('rlw');
    expect(rights(allow, 'operator')).toBe('rlw');
    expect(rights(allow, 'acl')).toBe('---');
    expect(rights(authorize('node "a" { policy = "read" }'), 'node', 'b')).toBe('---');
  });

  test('decides about mesh and peering by the rule for the operator, unless they have their own', () => {
    const authorizer = authorize('operator = "write" peering = "read"');
    expect(rights(authorizer, 'mesh')).toBe('rlw');
    expect(rights(authorizer, 'peering')).toBe('r--');
  });

  test('needs the permission to list keys only if the list policy is enabled', () => {
    const rules = 'key_prefix "a/" { policy = "read" } key_prefix "b/" { policy = "list" }';
    const enabled = authorize(rules);
    const disabled = authorize(rules, { enableKeyListPolicy: false });
    expect(['a/', 'b/', ''].map((name) => enabled.allows('key', 'list', name))).toEqual([false, true, false]);
    expect(['a/', 'b/', ''].map((name) => disabled.allows('key', 'list', name))).toEqual([true, true, true]);
  });

  test.each<[string, string]>([
    ['service "a" { policy = "read" }', 'r--'],
    ['service "a" { policy = "write" }', 'r--'],
    ['service "a" { policy = "deny" }', '---'],
    ['service "a" { policy = "deny" intentions = "write" }', 'rlw'],
    ['service_prefix "" { policy = "write" intentions = "write" } service "a" { policy = "write" }', 'r--'],
  ])('derives intentions from services: %s gives %s', (rules, expected) =>
    expect(rights(authorize(rules), 'intention', 'a')).toBe(expected),
  );

  test('lets intentions for all services be read by whoever may read one, and written by whoever may write all', () => {
    const one = authorize('service "a" { policy = "read" intentions = "write" }');
    expect(rights(one, 'intention', '*')).toBe('r--');
    const all = 'service_prefix "" { policy = "read" intentions = "write" }';
    expect(rights(authorize(all), 'intention', '*')).toBe('rlw');
    expect(rights(authorize([all, 'service "a" { policy = "write" }']), 'intention', '*')).toBe('r--');
  });

  test('knows whether a permission holds for all names or for any', () => {
    const most = authorize(
      'node_prefix "" { policy = "read" } node "a" { policy = "deny" } node "b" { policy = "write" }',
    );
    expect([most.allowsAll('node', 'read'), most.allowsAny('node', 'write')]).toEqual([false, true]);
    const all = authorize('node_prefix "" { policy = "read" } node "b" { policy = "write" }');
    expect([all.allowsAll('node', 'read'), all.allowsAll('node', 'write')]).toEqual([true, false]);
    expect([all.allowsAll('service', 'read'), all.allowsAny('service', 'read')]).toEqual([false, false]);
  });

  test('lets a tree of keys be deleted only if every key below may be written', () => {
    const authorizer = authorize(`
      key_prefix "app/" { policy = "write" }
      key_prefix "app/logs/" { policy = "write" }
      key "app/lock" { policy = "read" }`);
    const trees = ['app/logs/', 'app/l', 'app/', '', 'app/lock/'];
    expect(trees.filter((prefix) => authorizer.allowsKeyTree(prefix))).toEqual(['app/logs/', 'app/lock/']);
  });

  test('is unlimited with the built-in policy for management, unless another policy takes something away', () => {
    expect(authorize(MANAGEMENT)).toMatchObject({ isUnlimited: true, id: 'all' });
    expect(authorize([MANAGEMENT, 'node "a" { policy = "read" }']).isUnlimited).toBe(false);
    expect(authorize('', { defaultPolicy: 'allow' }).isUnlimited).toBe(false);
  });

  test('has the same id for the same policies in any order, and another for other contents', () => {
    const [a, b] = ['key "a" { policy = "read" }', 'key "a" { policy = "deny" }'].map((text, n) => ({
      id: `id-${n}`,
      name: `name-${n}`,
      rules: parseRules(text),
    }));
    const options = { defaultPolicy: 'deny', enableKeyListPolicy: false } as const;
    const idOf = (...policies: NonNullable<typeof a>[]): string => createAuthorizer(policies, options).id;
    expect(idOf(a!, b!)).toBe(idOf(b!, a!));
    const others = [idOf(a!, b!), idOf(a!), idOf(b!), idOf({ ...a!, rules: b!.rules }), idOf()];
    others.push(createAuthorizer([a!], { ...options, defaultPolicy: 'allow' }).id);
    expect(new Set(others).size).toBe(others.length);
  });

  test('names the rule that decides and its policy', () => {
    const authorizer = authorize([
      'key_prefix "app/" { policy = "write" } operator = "read"',
      'key "app/x" { policy = "deny" }',
    ]);
    const explain = (resource: Resource, name: string): unknown =>
      authorizer.explain({ resource, permission: 'write', name });
    expect(explain('key', 'app/y')).toEqual({
      isAllowed: true,
      rule: { policy: 'policy-0', policyId: '0', text: 'key_prefix "app/" { policy = "write" }' },
    });
    expect(explain('key', 'app/x')).toEqual({
      isAllowed: false,
      rule: { policy: 'policy-1', policyId: '1', text: 'key "app/x" { policy = "deny" }' },
    });
    expect(explain('mesh', '')).toEqual({
      isAllowed: false,
      rule: { policy: 'policy-0', policyId: '0', text: 'operator = "read"' },
    });
    expect(explain('node', 'n1')).toEqual({ isAllowed: false });
  });

  test('decides the same when more authorizers are asked in turn than remember names', () => {
    const rules = (own: number): string =>
      `key_prefix "a" { policy = "deny" } key_prefix "ab" { policy = "read" } key_prefix "abc${own}" { policy = "write" }`;
    const all = Array.from({ length: 200 }, (_, own) => authorize(rules(own)));
    for (let round = 0; round < 3; round++)
      for (const [own, authorizer] of all.entries()) {
        const allowed = [`abc${own}/x`, 'abd', 'ac'].map((key) => authorizer.allows('key', 'write', key));
        expect(allowed).toEqual([true, false, false]);
      }
  });

  test('remembers names without mixing them up', () => {
    const prefixes = ['', 'a', 'aa', 'aaa'].map(
      (name, n) => `node_prefix "${name}" { policy = "${n % 2 ? 'write' : 'read'}" }`,
    );
    const authorizer = authorize(prefixes.join('\n'));
    for (let round = 0; round < 2; round++) {
      for (let n = 0; n < 10_000; n++) {
        const name = `${'a'.repeat(n % 4)}-${n}`;
        if (authorizer.allows('node', 'write', name) !== (n % 2 === 1)) throw new Error(`wrong for ${name}`);
      }
    }
  });
});
