import { encodeCommand, listServices, StateMachine } from '@tribune/state-store';
import { aNode, aService, harness } from '@tribune/state-store/testing';
import { DEFAULT_TENANT, partitionPrefix, qualify, tenant } from '@tribune/tenancy';
import { authorizerOf } from '../resolution/policy-text';
import { VisibleTables } from './visible-tables';

const machine = new StateMachine();
for (const [node, id] of [
  ['n1', 'web'],
  ['n2', 'web'],
  ['n2', 'db'],
]) {
  const service = aService({ node, id, tags: [node] });
  const command = { type: 'register', node: aNode({ node }), skipNodeUpdate: false, service, checks: [] };
  machine.apply(machine.revision + 1, encodeCommand(command));
}

const ALL = 'node_prefix "" { policy = "read" } service_prefix "" { policy = "read" }';

test.each([
  ['', { db: ['n2'], web: ['n1', 'n2'] }, false],
  ['service "db" { policy = "deny" }', { web: ['n1', 'n2'] }, true],
  ['node "n2" { policy = "deny" }', { web: ['n1'] }, true],
])('the list of services has only the tags of visible instances: %s', (rules, tags, hasHidden) => {
  const policy = { ID: 'p', Name: 'p', Rules: `${ALL} ${rules}` };
  const visible = new VisibleTables(machine.view.tables, authorizerOf([policy], { defaultPolicy: 'deny' }));
  expect([Object.fromEntries(listServices(visible).value), visible.hasHidden]).toEqual([tags, hasHidden]);
});

describe('a long list of keys', () => {
  const store = harness();
  for (const own of [DEFAULT_TENANT, tenant('default', 'team')])
    for (let at = 0; at < 300; at++) store.set(qualify(own, `app/${at}`), '1');
  const APP = qualify(DEFAULT_TENANT, 'app/');

  function list(rules: string, prefix = APP): { rows: number; hasHidden: boolean; questions: number } {
    const authorizer = authorizerOf([{ ID: 'p', Name: 'p', Rules: rules }], {
      defaultPolicy: 'deny',
      hasTenants: true,
    });
    const allows = jest.spyOn(authorizer, 'allows');
    const visible = new VisibleTables(store.machine.view.tables, authorizer);
    const rows = visible.kv.withPrefix(prefix).length;
    return { rows, hasHidden: visible.hasHidden, questions: allows.mock.calls.length };
  }
  const READ = 'key_prefix "" { policy = "read" }';

  test('is not checked key by key if the token may read its whole prefix', () => {
    expect(list(READ)).toEqual({ rows: 300, hasHidden: false, questions: 0 });
  });

  test.each([
    [`${READ} key "app/7" { policy = "deny" }`, APP, 299],
    [`${READ} key_prefix "app/29" { policy = "deny" }`, APP, 289],
    ['key_prefix "app/1" { policy = "read" }', APP, 111],
    [READ, qualify(tenant('default', 'team'), 'app/'), 0],
    [READ, qualify(DEFAULT_TENANT, ''), 300],
    [READ, partitionPrefix('default'), 0],
  ])('lacks the keys that the token may not read: %s, %j', (rules, prefix, rows) => {
    expect(list(rules, prefix).rows).toBe(rows);
  });
});
