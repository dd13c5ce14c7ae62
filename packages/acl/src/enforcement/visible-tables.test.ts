import { encodeCommand, listServices, StateMachine } from '@tribune/state-store';
import { aNode, aService } from '@tribune/state-store/testing';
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
