import { INITIAL_MANAGEMENT_SETTING, PRIMARY_STATUS } from '@tribune/model';
import { StateMachine, encodeCommand, type Command } from '@tribune/state-store';
import { ANONYMOUS_ACCESSOR, ACL_KINDS } from '../kinds';
import { policyEntry, roleEntry, tokenEntry } from '../objects/entries';
import { secretName } from '../objects/hash';
import { bootstrapIndex } from '../objects/bootstrap-index';
import { initialEntries } from '../objects/initial-entries';
import type { Policy, Role, Token } from '../objects/objects';
import { serverTokenCommand } from '../objects/server-token';
import { TokenResolver } from './token-resolver';

const SECRET = '11111111-1111-1111-1111-111111111111';
const ACCESSOR = '22222222-2222-2222-2222-222222222222';
const CREATED = '2026-12-23T10:00:00Z';
const TOKENS_MAX = 10;

const policy = (id: string, Rules: string, more: Partial<Policy> = {}) =>
  policyEntry({ ID: id, Name: `policy-${id}`, Description: '', Rules, ...more });
const role = (ID: string, more: Partial<Role>) => roleEntry({ ID, Name: `role-${ID}`, Description: '', ...more });
const token = (more: Partial<Token>) =>
  tokenEntry({
    AccessorID: ACCESSOR,
    SecretID: SECRET,
    Description: '',
    Local: false,
    CreateTime: CREATED,
    ...more,
  });

/** A server's state with a resolver, and a clock that tests move. */
class Scene {
  readonly machine = new StateMachine();
  nowMs = Date.parse(CREATED);
  readonly resolver = new TokenResolver(
    this.machine.view,
    { defaultPolicy: 'deny', enableKeyListPolicy: false, datacenter: 'dc1', tokensMax: TOKENS_MAX },
    () => this.nowMs,
  );

  constructor(...entries: readonly ReturnType<typeof token>[]) {
    this.set(...entries);
  }

  set(...entries: readonly ReturnType<typeof token>[]): void {
    for (const entry of entries) this.apply({ type: 'entry-set', ...entry });
  }

  apply(command: Command): void {
    this.machine.apply(this.machine.revision + 1, encodeCommand(command));
  }

  delete(kind: string, name: string): void {
    this.apply({ type: 'entry-delete', kind, name });
  }

  mayRead(key: string, secret = SECRET): boolean {
    return this.resolver.resolve(secret).authorizer.allows('key', 'read', key);
  }
}

const READ = 'key_prefix "a/" { policy = "read" }';

test('a token has the rights of its policies, of its roles, and of no others', () => {
  const scene = new Scene(
    policy('p1', READ),
    policy('p2', 'key "b" { policy = "read" }'),
    policy('p3', 'key "c" { policy = "read" }'),
    role('r1', { Policies: [{ ID: 'p2' }] }),
    token({ Policies: [{ ID: 'p1' }], Roles: [{ ID: 'r1' }] }),
  );
  expect(['a/1', 'b', 'c'].map((key) => scene.mayRead(key))).toEqual([true, true, false]);
  expect(scene.resolver.resolve(SECRET).accessor).toBe(ACCESSOR);
});

test('identities and templates give their rights in their datacenters', () => {
  const scene = new Scene(
    role('r1', { TemplatedPolicies: [{ TemplateName: 'builtin/api-gateway', TemplateVariables: { name: 'gate' } }] }),
    token({
      Roles: [{ ID: 'r1' }],
      ServiceIdentities: [{ ServiceName: 'web' }, { ServiceName: 'far', Datacenters: ['dc2'] }],
      NodeIdentities: [{ NodeName: 'n1', Datacenter: 'dc1' }],
    }),
  );
  const { authorizer } = scene.resolver.resolve(SECRET);
  const writes = ['web', 'web-sidecar-proxy', 'gate', 'far', 'db'].map((name) =>
    authorizer.allows('service', 'write', name),
  );
  expect(writes).toEqual([true, true, true, false, false]);
  expect([authorizer.allows('node', 'write', 'n1'), authorizer.allows('node', 'write', 'n2')]).toEqual([true, false]);
  expect(authorizer.allows('mesh', 'read')).toBe(true);
});

test('an unchanged token resolves to the same grant, and tokens with the same policies share responses', () => {
  const other = '33333333-3333-3333-3333-333333333333';
  const scene = new Scene(
    policy('p1', READ),
    role('r1', { Policies: [{ ID: 'p1' }] }),
    token({ Policies: [{ ID: 'p1' }] }),
    token({ SecretID: other, AccessorID: other, Roles: [{ ID: 'r1' }] }),
  );
  const grant = scene.resolver.resolve(SECRET);
  expect(scene.resolver.resolve(SECRET)).toBe(grant);
  expect(scene.resolver.resolve(other).authorizer.id).toBe(grant.authorizer.id);
});

test.each<[string, (scene: Scene) => void]>([
  ['its policy changes', (scene) => scene.set(policy('p1', 'key_prefix "a/" { policy = "deny" }'))],
  ['its policy is deleted', (scene) => scene.delete(ACL_KINDS.policy, 'p1')],
  ['its role changes', (scene) => scene.set(role('r1', { Policies: [] }))],
  ['its role is deleted', (scene) => scene.delete(ACL_KINDS.role, 'r1')],
  ['it loses the role', (scene) => scene.set(token({}))],
])('a grant ends at once when %s', (_case, change) => {
  const scene = new Scene(
    policy('p1', READ),
    role('r1', { Policies: [{ ID: 'p1' }] }),
    token({ Roles: [{ ID: 'r1' }] }),
  );
  const grant = scene.resolver.resolve(SECRET);
  expect([grant.isCurrent, scene.mayRead('a/1')]).toEqual([true, true]);
  scene.set(policy('p9', READ), role('r9', {}));
  expect(grant.isCurrent).toBe(true);
  change(scene);
  expect([grant.isCurrent, scene.mayRead('a/1')]).toEqual([false, false]);
});

test('a blocking query that a change of the token wakes finds the grant ended', () => {
  const scene = new Scene(token({}));
  const grant = scene.resolver.resolve(SECRET);
  let seen: boolean | undefined;
  scene.machine.view.park([`entries/${ACL_KINDS.token}`], () => (seen = grant.isCurrent));
  scene.delete(ACL_KINDS.token, secretName(SECRET));
  expect(seen).toBe(false);
  expect(() => scene.resolver.resolve(SECRET)).toThrow('ACL not found');
});

test('a token ends when it expires', () => {
  const scene = new Scene(token({ ExpirationTime: '2026-12-23T10:01:00Z' }));
  const grant = scene.resolver.resolve(SECRET);
  scene.nowMs += 60_000;
  expect(grant.isCurrent).toBe(true);
  scene.nowMs += 1;
  expect(grant.isCurrent).toBe(false);
  expect(() => scene.resolver.resolve(SECRET)).toThrow('ACL not found');
});

test('requests without a token have the rights of the anonymous token, also before it exists', () => {
  const scene = new Scene();
  const early = scene.resolver.resolve('');
  expect([early.accessor, scene.mayRead('a/1', '')]).toEqual([ANONYMOUS_ACCESSOR, false]);
  scene.set(
    policy('p1', READ),
    token({ AccessorID: ANONYMOUS_ACCESSOR, SecretID: 'anonymous', Policies: [{ ID: 'p1' }] }),
  );
  expect([early.isCurrent, scene.mayRead('a/1', ''), scene.mayRead('a/1', 'anonymous')]).toEqual([false, true, true]);
});

test('the first leader creates what always exists; a second one writes nothing', () => {
  const scene = new Scene();
  const config = { managementSecret: SECRET, managementAccessor: ACCESSOR, nowMs: scene.nowMs };
  scene.apply(initialEntries(config, scene.machine.view.tables).at(-1)!);
  expect(() => scene.resolver.resolve(SECRET)).toThrow('ACL system must be bootstrapped');
  for (const command of initialEntries(config, scene.machine.view.tables)) scene.apply(command);
  expect(scene.resolver.resolve(SECRET)).toMatchObject({ accessor: ACCESSOR, authorizer: { isUnlimited: true } });
  expect(() => scene.resolver.resolve(ACCESSOR)).toThrow(/^ACL not found$/);
  expect(initialEntries(config, scene.machine.view.tables)).toEqual([]);
});

test.each(['with', 'without'])(
  'a deleted initial management token stays deleted, %s a record from its creation',
  (how) => {
    const scene = new Scene();
    const lead = (managementSecret, wanted = (_command) => true) => {
      const config = { managementSecret, managementAccessor: ACCESSOR, nowMs: scene.nowMs };
      for (const command of initialEntries(config, scene.machine.view.tables).filter(wanted)) scene.apply(command);
    };
    lead(SECRET, ({ name }) => how === 'with' || name !== INITIAL_MANAGEMENT_SETTING);
    lead('');
    scene.apply({ type: 'entry-delete', kind: 'acl-token', name: secretName(SECRET) });
    lead(SECRET);
    expect(() => scene.resolver.resolve(SECRET)).toThrow('ACL not found');
    lead('another secret');
    lead(SECRET);
    expect(scene.resolver.resolve('another secret').authorizer.isUnlimited).toBe(true);
    expect(() => scene.resolver.resolve(SECRET)).toThrow('ACL not found');
  },
);

test('a former secondary that had no tokens can be bootstrapped', () => {
  const scene = new Scene();
  scene.apply({ type: 'entry-set', ...PRIMARY_STATUS, value: '{}' });
  const config = { managementSecret: '', managementAccessor: ACCESSOR, nowMs: scene.nowMs };
  for (const command of initialEntries(config, scene.machine.view.tables)) scene.apply(command);
  expect(bootstrapIndex(scene.machine.view.tables)).toBe(0);
});

test('the token of the servers may do everything until it is replaced', () => {
  const scene = new Scene();
  scene.apply(serverTokenCommand('inner'));
  const grant = scene.resolver.resolve('inner');
  expect(grant.authorizer.isUnlimited).toBe(true);
  scene.apply({ type: 'setting', name: 'server-management-token', value: '"next"' });
  expect(grant.isCurrent).toBe(false);
  expect(() => scene.resolver.resolve('inner')).toThrow('ACL not found');
});

test('a policy that cannot be read gives its tokens no rights', () => {
  const scene = new Scene(policy('p1', 'key {'), token({ Policies: [{ ID: 'p1' }] }));
  expect(() => scene.resolver.resolve(SECRET)).toThrow(/^Permission denied: policy policy-p1: /);
});

test('a grant that no longer fits in the memory of the resolver ends', () => {
  const scene = new Scene(token({}));
  const grant = scene.resolver.resolve(SECRET);
  for (let i = 0; i < TOKENS_MAX; i++) {
    const id = `x${i}`;
    scene.set(token({ AccessorID: id, SecretID: id }));
    scene.resolver.resolve(id);
  }
  expect(grant.isCurrent).toBe(false);
  expect(scene.resolver.resolve(SECRET).isCurrent).toBe(true);
});

test('a token that was used is told once, with the last place', () => {
  const scene = new Scene(token({}));
  const place = { node: 'n1', address: '10.0.0.1' };
  scene.resolver.resolve(SECRET, false);
  expect(scene.resolver.takeUses()).toEqual([]);
  const grant = scene.resolver.resolve(SECRET);
  grant.usedFrom!(place);
  expect([grant.lacksPlace, scene.resolver.takeUses()]).toEqual([false, [{ accessor: ACCESSOR, place }]]);
  expect([grant.lacksPlace, scene.resolver.takeUses()]).toEqual([true, []]);
});

test('a stream that goes on uses its token, and a use is not lost when the token changes', () => {
  const scene = new Scene(token({}));
  const grant = scene.resolver.resolve(SECRET);
  scene.resolver.takeUses();
  expect(grant.isCurrent).toBe(true);
  scene.set(token({ Description: 'changed' }));
  expect(scene.resolver.takeUses()).toEqual([{ accessor: ACCESSOR, place: undefined }]);
});
