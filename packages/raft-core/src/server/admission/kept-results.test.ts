import { LEASED_NODE } from '@tribune/model';
import { encodeCommand, StateMachine } from '@tribune/state-store';
import { aCheck, aNode, aService } from '@tribune/state-store/testing';
import { withKeptResults } from './kept-results';
import { Write } from './write';

const TCP = { TCP: 'db:5432', Interval: '5s' };
const NODE_META = { box: { 'external-node': 'true' }, dba: { owner: 'dba' } };
const register = (node, service, checks) => ({
  ...{ type: 'register', node: aNode({ node, meta: NODE_META[node] ?? {} }), skipNodeUpdate: false },
  ...{ service: aService({ node, ...service }), checks },
});

test.each(
  [
    ['an external check', 'box', {}, 'passing up'],
    ['an external check with a new target', 'box', { definition: { ...TCP, TCP: 'db:1' } }, 'passing up'],
    ['an external check with a status', 'box', { status: 'critical', output: 'new' }, 'passing up'],
    ['an external check with a script', 'box', { definition: { ScriptArgs: ['true'] }, status: 'warning' }, 'warning '],
    ['a check of an ordinary node', 'plain', { status: 'warning' }, 'warning '],
    [
      'a check of a node with the configured metadata',
      'dba',
      { status: 'warning' },
      'passing up',
      undefined,
      NODE_META.dba,
    ],
    [
      'a check of a node without the configured metadata',
      'box',
      { status: 'warning' },
      'warning ',
      undefined,
      NODE_META.dba,
    ],
    ['a check that is no longer run', 'box', { definition: {} }, 'critical '],
    ['an external check that no server runs', 'box', {}, 'critical ', {}],
    ['a leased check', LEASED_NODE, {}, 'passing up'],
    ['a leased check with a status', LEASED_NODE, { status: 'warning' }, 'passing up'],
    ['a leased check with a new target', LEASED_NODE, { definition: { ...TCP, TCP: 'db:1' } }, 'passing up'],
  ].map(([title, node, fields, result, meta = { ext_checks: 'true' }, nodeMeta]) => [
    title,
    node,
    fields,
    result,
    meta,
    nodeMeta,
  ]),
)('registering %s again', (_title, node, fields, result, meta, nodeMeta) => {
  const machine = new StateMachine();
  const apply = (command) =>
    machine.apply(
      machine.revision + 1,
      withKeptResults(new Write(encodeCommand(command), {}, 'process'), machine.tables, nodeMeta),
    );
  const service = { id: 'db', service: 'db', ...(node === LEASED_NODE && { lease: { id: 'l', ttlMs: 10_000 } }) };
  const withCheck = (given) =>
    register(node, service, [aCheck({ node, checkId: 'c', serviceId: 'db', definition: TCP, ...given })]);
  apply(register('s1', { id: 'consul', service: 'consul', meta }, []));
  apply(withCheck({ status: 'passing', output: 'up' }));
  apply(withCheck({ status: '', output: '', ...fields }));
  const { status, output } = machine.tables.checks.get(node, 'c');
  expect(`${status} ${output}`).toBe(result);
});
