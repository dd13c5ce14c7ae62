import { Metrics } from '@tribune/platform';
import { DEFAULT_TENANT, qualify, tenant } from '@tribune/tenancy';
import { enforceKeyWrite } from '../enforcement/key-writes';
import { toList, toRead, toWrite } from '../enforcement/requirement';
import { enforce, onTrial } from '../grant';
import { authorizerOf } from '../resolution/policy-text';
import { DenialLog } from './denial-log';
import { lacksAmong } from './hidden-rows';
import { isMet, lackOf, mayKnowOf, ruleFor } from './lack';
import { DENIALS_READING, denialsIn, noteDenialsIn } from './node-denials';

const OPTIONS = { defaultPolicy: 'deny', enableKeyListPolicy: true, hasTenants: true } as const;
const rules = (...texts: string[]) =>
  authorizerOf(
    texts.map((Rules) => ({ ID: Rules, Name: 'p', Rules, tenant: DEFAULT_TENANT })),
    OPTIONS,
  );
const SHOP = tenant('default', 'shop');

describe('the suggested rule', () => {
  test.each([
    [lackOf(toWrite.key('a "b"')), 'key "a \\"b\\"" { policy = "write" }'],
    [lackOf(toWrite.key('app/'), { isPrefix: true }), 'key_prefix "app/" { policy = "write" }'],
    [lackOf(toList.keys('app/')), 'key_prefix "app/" { policy = "list" }'],
    [lackOf(toRead.service('')), 'service_prefix "" { policy = "read" }'],
    [lackOf(toRead.operator()), 'operator = "read"'],
    [lackOf(toWrite.intention('db')), 'service "db" { policy = "read", intentions = "write" }'],
    [lackOf(toWrite.intention('*')), 'service_prefix "" { policy = "read", intentions = "write" }'],
    [lackOf(toWrite.namespace(SHOP)), 'namespace "shop" { policy = "write" }'],
    [lackOf(toRead.key(qualify(SHOP, 'a'))), 'namespace "shop" { key "a" { policy = "read" } }'],
    [lackOf(toRead.acl(tenant('default', '*'))), 'namespace_prefix "" { acl = "read" }'],
    [lackOf(toWrite.node(qualify(tenant('eu'), 'n'))), 'partition "eu" { node "n" { policy = "write" } }'],
  ])('allows what was denied: %#', (lack, rule) => {
    expect(ruleFor(lack, DEFAULT_TENANT, rules())).toBe(rule);
    expect([isMet(rules(), lack), isMet(rules(rule), lack)]).toEqual([false, true]);
  });

  test("has no block in the token's own namespace, nor for nodes", () => {
    const lacks = [toRead.key(qualify(SHOP, 'a')), toRead.node('n')].map((one) => lackOf(one));
    expect(lacks.map((lack) => ruleFor(lack, SHOP, rules()))).toEqual([
      'key "a" { policy = "read" }',
      'node "n" { policy = "read" }',
    ]);
  });

  test('for an intention keeps the permission for its service', () => {
    const own = rules('service_prefix "" { policy = "write" }');
    expect(ruleFor(lackOf(toWrite.intention('db')), DEFAULT_TENANT, own)).toMatch('policy = "write", intentions');
  });
});

test('a refusal is noted, unless it was a trial', () => {
  const noteLacks = jest.fn();
  const grant = { accessor: 'a', authorizer: rules('key "a" { policy = "write" }'), isCurrent: true, noteLacks };
  enforce(grant, toWrite.key('a'));
  expect(() => enforce(onTrial(grant), toWrite.key('b'))).toThrow();
  expect(() => enforceKeyWrite(grant, { verb: 'delete-tree', key: 'a' })).toThrow();
  expect(noteLacks.mock.calls).toEqual([[[lackOf(toWrite.key('a'), { isPrefix: true })]]]);
});

test('hidden nodes are named only for a token that may read some', () => {
  const needed = ['a', 'b', 'b'].map(toRead.node);
  const names = (...texts: string[]) => lacksAmong(rules(...texts), needed).map(({ name }) => name);
  expect([names(), names('node "a" { policy = "read" }')]).toEqual([[''], ['b']]);
});

test('a reader learns only the names that it may read', () => {
  const reader = rules('acl = "read" key_prefix "app/" { policy = "read" } key "app/x/secret" { policy = "deny" }');
  const knows = (needed, isPrefix = false) => mayKnowOf(reader, lackOf(needed, { isPrefix }), DEFAULT_TENANT);
  expect([toWrite.key('app/a'), toWrite.operator(), toRead.node('')].map((one) => knows(one))).not.toContain(false);
  const hidden = [toWrite.key('app/x/secret'), toRead.service('db'), toRead.acl(SHOP)];
  expect([...hidden.map((one) => knows(one)), knows(toWrite.key('app/x/secr'), true)]).not.toContain(true);
});

describe('the log', () => {
  const key = (name: string) => [lackOf(toRead.key(name))];

  test('keeps the latest lacks of each token, and the latest tokens', () => {
    const log = new DenialLog(1);
    log.note('quiet', key('a'), 0);
    for (let at = 0; at < 100; at++) log.note('loud', key(`k${at}`), at);
    expect(log.all().filter(({ token }) => token === 'quiet')).toHaveLength(1);
    expect(log.all().map(({ atMs }) => atMs)).toEqual([0, ...Array.from({ length: 32 }, (_, at) => 68 + at)]);
    for (let at = 0; at < 1_000; at++) log.note(`t${at}`, key('a'), at);
    expect(log.all()).toHaveLength(256);
  });

  test('lets no list displace a refusal', () => {
    const log = new DenialLog(1);
    log.note('t', key('refused'), 0);
    for (let at = 0; at < 100; at++) log.note('t', [lackOf(toRead.key(`k${at}`), { isFiltered: true })], at);
    expect(log.all()).toHaveLength(33);
    expect(log.all()[0]).toMatchObject({ lack: { name: 'refused' } });
  });

  test('notes the list of a cached response again after a while', () => {
    const log = new DenialLog(1_000);
    const list = [lackOf(toRead.key('a'), { isFiltered: true })];
    expect([0, 999, 1_000].map((ms) => log.note('t', list, ms).length)).toEqual([1, 0, 1]);
  });

  test('shortens a long name to a prefix', () => {
    const [lack] = new DenialLog(1).note('t', key(`a${'😀'.repeat(9_999)}`), 0);
    expect(lack).toMatchObject({ name: `a${'😀'.repeat(127)}`, isPrefix: true });
  });

  test('notes a repetition only after a while', () => {
    const log = new DenialLog(1_000);
    expect([0, 999, 1_000].map((ms) => log.note('t', key('a'), ms).length)).toEqual([1, 0, 1]);
  });

  test('is in no list of metrics', async () => {
    const metrics = new Metrics();
    noteDenialsIn(metrics, () => 5)('t', key('hidden'));
    expect(denialsIn(await metrics.readOne(DENIALS_READING))).toEqual([
      { token: 't', lack: key('hidden')[0], atMs: 5 },
    ]);
    expect(JSON.stringify([await metrics.read(), await metrics.expose()])).not.toMatch('hidden');
  });
});
