import { seededRandom } from '@tribune/platform';
import { DEFAULT_TENANT, qualify, tenant, type Tenant } from '@tribune/tenancy';
import { RESOURCES } from '../authorizer';
import { BUILTIN_POLICIES } from '../objects/builtin-policies';
import { authorizerOf, flatRules } from '../resolution/policy-text';
import { checkRules, lineOfRule, parseRules } from '../rules/parse-rules';
import { LEVELS } from '../rules/reach';
import { ruleText } from '../rules/rule';

const OFF = { defaultPolicy: 'deny', enableKeyListPolicy: true } as const;
const ON = { ...OFF, hasTenants: true };
const [team, other, eu, shop] = [tenant('', 'team-a'), tenant('', 'other'), tenant('eu'), tenant('eu', 'shop')];
const TENANTS = [DEFAULT_TENANT, team, other, eu, shop];

const policy = (Rules: string, owner: Tenant | undefined, isDefault = false) => ({
  ID: Rules,
  Name: 'p',
  Rules,
  tenant: owner,
  isDefault,
});
const of = (rules: string, owner = DEFAULT_TENANT) => authorizerOf([policy(rules, owner)], ON);
const keys = (access: string, prefix = '') => `key_prefix "${prefix}" { policy = "${access}" }`;
const where = (authorizer, resource, permission, name = '') =>
  TENANTS.filter((one) => authorizer.allows(resource, permission, qualify(one, name)));

describe('the rule language', () => {
  test.each([
    'partition "EU" { namespace_prefix "s" { key "a" { policy = "read" } } }',
    'partition { "eu" { namespace_prefix { "s" { key "a" { policy = "read" } } } } }',
    'partition "eu" namespace_prefix "s" key "a" { policy = "read" }',
    '{"partition": [{"eu": [{"namespace_prefix": {"s": {"key": {"a": {"policy": "read"}}}}}]}]}',
  ])('reads %s', (text) => {
    expect(parseRules(text, { tenant: DEFAULT_TENANT }).map(ruleText)).toEqual([
      'partition "eu" { namespace_prefix "s" { key "a" { policy = "read" } } }',
    ]);
    expect(parseRules(text)).toEqual([]);
  });

  test.each([
    [DEFAULT_TENANT, 'namespace "a" {\n operator = "read" }', 'operator rules are not allowed in a namespace (line 2'],
    [DEFAULT_TENANT, 'namespace "a" { node "n" { policy = "write" } }', 'nodes can only be read'],
    [DEFAULT_TENANT, 'partition_prefix "" { keyring = "read" }', 'only in the default partition'],
    [DEFAULT_TENANT, 'namespace "a" { partition "b" { } }', 'a namespace block cannot contain a partition block'],
    [DEFAULT_TENANT, 'namespace "*" { }', 'letters, digits and hyphens'],
    [DEFAULT_TENANT, 'namespace = "a"', 'must be a block'],
    [team, 'namespace_prefix "team" { acl = "write" }', 'rules for other namespaces'],
    [team, 'mesh = "read"', 'mesh rules are not allowed in a namespace'],
    [eu, 'partition "default" { acl = "write" }', 'rules for other partitions'],
    [eu, 'operator = "write"', 'only in the default partition'],
  ])('a policy of %j cannot have %s', (owner, text, problem) => {
    expect(() => checkRules(text, owner)).toThrow(problem);
  });

  test('a policy can name its own tenant, and explanations find the line in a block', () => {
    const text = `partition "eu" {\n mesh = "write"\n namespace_prefix "" {\n ${keys('read')} } }`;
    checkRules(text, eu);
    const { rule } = of(text, eu).explain({ resource: 'key', permission: 'read', name: qualify(shop, 'a') });
    expect(lineOfRule(text, rule!.text, eu)).toBe(4);
  });
});

test('an exact block comes before the longest prefix, and a silent block passes to the next', () => {
  const authorizer = of(`namespace_prefix "" { ${keys('write')} ${keys('write', 'b/c/')} }
    namespace_prefix "team-" { ${keys('read', 'a/')} ${keys('read', 'b/')} }
    namespace "team-a" { ${keys('write', 'a/')} }`);
  expect(['a/1', 'b/c/1', 'c'].map((key) => authorizer.allows('key', 'write', qualify(team, key)))).toEqual([
    true,
    false,
    true,
  ]);
  expect([team, other, shop].map((one) => authorizer.allowsKeyTree(qualify(one, '')))).toEqual([false, true, false]);
});

test('defaults of the namespace decide only where the own rules are silent', () => {
  const defaults = policy(`namespace "team-a" { ${keys('write')} ${keys('write', 'a/b/')} }`, DEFAULT_TENANT, true);
  const authorizer = authorizerOf([policy(keys('read', 'a/'), team), defaults], ON);
  expect(['a/b/1', 'c'].map((key) => authorizer.allows('key', 'write', qualify(team, key)))).toEqual([false, true]);
});

test('nodes, the mesh and peerings belong to a partition', () => {
  expect(where(of('node_prefix "" { policy = "read" }', shop), 'node', 'read', 'n1')).toEqual([eu, shop]);
  expect(where(of('partition "eu" { mesh = "write" }'), 'mesh', 'write')).toEqual([eu, shop]);
  expect(where(of('operator = "write"'), 'peering', 'write')).toEqual([DEFAULT_TENANT, team, other]);
});

test('a namespace follows the operator unless a block has a policy for it', () => {
  expect(where(of('namespace_prefix "team" { policy = "write" }'), 'namespace', 'write')).toEqual([team]);
  expect(where(of('operator = "write"'), 'namespace', 'write')).toEqual(TENANTS);
});

test('a wildcard namespace needs every namespace, but one is enough to read intentions', () => {
  const all = 'service_prefix "" { policy = "read" intentions = "write" }';
  const everywhere = qualify(tenant('', '*'), '*');
  const may = (rules: string) =>
    ['read', 'write'].map((access) => of(rules).allows('intention', access as never, everywhere));
  expect(may(`namespace "a" { ${all} }`)).toEqual([true, false]);
  expect(may(`namespace_prefix "" { ${all} }`)).toEqual([true, true]);
  expect(may(`namespace_prefix "" { ${all} } namespace_prefix "x" { service "db" { policy = "read" } }`)).toEqual([
    true,
    false,
  ]);
  expect(where(of(all, team), 'intention', 'write', '*')).toEqual([team]);
});

test('only the built-in policies cover all tenants', () => {
  const [management, readOnly] = BUILTIN_POLICIES;
  expect(authorizerOf([management!], ON).isUnlimited).toBe(true);
  const copy = { ...management!, ID: 'copy' };
  expect([OFF, ON].map((options) => authorizerOf([copy], options).isUnlimited)).toEqual([true, false]);
  const exception = policy(`partition "eu" { namespace_prefix "s" { ${keys('deny', 'a')} } }`, DEFAULT_TENANT);
  expect(authorizerOf([management!, exception], ON).isUnlimited).toBe(false);
  for (const resource of RESOURCES) {
    expect(where(authorizerOf([readOnly!], ON), resource, 'read', 'a')).toEqual(TENANTS);
    expect(where(authorizerOf([readOnly!], ON), resource, 'write', 'a')).toEqual([]);
  }
});

describe('random policies', () => {
  const random = seededRandom(46);
  const pick = <T>(some: readonly T[]): T => some[random.integer(some.length)]!;
  const NAMES = ['', 'a', 'ab', 'b', '*', '\x1f', qualify(team, ''), qualify(shop, 'a')];
  const some = (make: () => string) => Array.from({ length: 1 + random.integer(5) }, make).join('\n');
  const access = () => `"${pick(['read', 'write', 'write', 'deny'])}"`;
  const rule = (): string => {
    if (random.integer(3) === 0)
      return `${pick(['acl', 'operator', 'mesh', 'peering', 'keyring', 'policy'])} = ${access()}`;
    const resource = pick(['key', 'service', 'node', 'session', 'agent', 'event', 'query']);
    return `${resource}${pick(['', '_prefix', '_prefix'])} "${pick(NAMES)}" { policy = ${access()} }`;
  };
  const block = (level: string, labels: readonly string[], body: () => string) => () =>
    random.integer(2) === 0 ? body() : `${level}${pick(['', '_prefix'])} "${pick(labels)}" {\n${some(body)}\n}`;
  const text = () =>
    some(block('partition', ['', 'default', 'eu'], block('namespace', ['', 'default', 'team-a', 'shop'], rule)));
  const questions = RESOURCES.flatMap((resource) =>
    (['read', 'write'] as const).flatMap((permission) =>
      ['', 'a', 'abc', '*'].map((name) => ({ resource, permission, name })),
    ),
  );
  const allowed = (authorizer, within: Tenant) =>
    questions.filter(({ resource, permission, name }) =>
      authorizer.allows(resource, permission, qualify(within, name)),
    );

  test('policies from before the switch decide as before, and allow nothing in other tenants', () => {
    for (let round = 0; round < 150; round++) {
      const policies = [policy(text(), undefined), policy(text(), undefined)];
      const [before, after] = [authorizerOf(policies, OFF), authorizerOf(policies, ON)];
      expect(allowed(after, DEFAULT_TENANT)).toEqual(allowed(before, DEFAULT_TENANT));
      for (const within of [team, eu, shop, tenant('eu', '*')]) {
        // The operator manages all namespaces, and the objects of a partition have no namespace.
        const grown = allowed(after, within).filter(
          ({ resource }) =>
            resource !== 'namespace' &&
            LEVELS[resource] !== 'cluster' &&
            (LEVELS[resource] === 'namespace' || within.partition === 'eu'),
        );
        expect(grown).toEqual([]);
      }
    }
  });

  test("a tenant's policy allows nothing in another tenant, whatever its text is", () => {
    let inOwn = 0;
    for (let round = 0; round < 150; round++) {
      const owner = pick([team, eu, shop]);
      const authorizer = authorizerOf([policy(text(), owner), policy(text(), owner)], ON);
      inOwn += allowed(authorizer, owner).length;
      for (const within of TENANTS) {
        const isInPartition = within.partition === owner.partition;
        const escaped = allowed(authorizer, within).filter(({ resource, permission }) => {
          if (LEVELS[resource] === 'cluster' || !isInPartition) return true;
          if (owner.namespace === 'default') return false;
          return LEVELS[resource] === 'namespace' ? within !== owner : resource !== 'node' || permission !== 'read';
        });
        expect(escaped).toEqual([]);
      }
    }
    expect(inOwn).toBeGreaterThan(500);
  });

  test('the flat text of a policy decides in the default tenant as its blocks do', () => {
    for (let round = 0; round < 150; round++) {
      const stored = { ID: 'p', Name: 'p', Description: '', Hash: '', Rules: text(), HasBlocks: true as const };
      const known = (authorizer) =>
        allowed(authorizer, DEFAULT_TENANT).filter(({ resource }) => resource !== 'namespace');
      const flat = flatRules(stored);
      expect(() => parseRules(flat)).not.toThrow();
      expect(known(authorizerOf([policy(flat, undefined)], OFF))).toEqual(known(of(stored.Rules)));
    }
  });
});

test.each(['event', 'query'])('a %s cannot borrow the permission of another name by looking qualified', (resource) => {
  const authorizer = of(`${resource} "deploy" { policy = "write" }`);
  const name = qualify(team, 'deploy');
  expect(authorizer.allows(resource, 'write', 'deploy')).toBe(true);
  expect(authorizer.allows(resource, 'write', name)).toBe(false);
  expect(authorizer.explain({ resource, permission: 'write', name }).isAllowed).toBe(false);
});
