import { decodeDeltas, encodeCommand, encodeDeltas, StateMachine, type Command } from '@tribune/state-store';
import { aCheck, aNode, aService } from '@tribune/state-store/testing';
import { tagCopiesRefusal } from './tag-copies';
import { Write } from './write';

const many = <T>(length: number, make: (at: number) => T): T[] => Array.from({ length }, (_, at) => make(at));
const instance = (id: string, tags: number) =>
  aService({ node: 'n', id, service: id, tags: many(tags, (at) => `t${at}`) });
const checks = (serviceId: string, count: number, name = 'c', status = 'passing') =>
  many(count, (at) => aCheck({ node: 'n', checkId: `${serviceId}-${name}${at}`, serviceId, status }));
const register = (service, all = []): Command => ({
  ...{ type: 'register', node: aNode({ node: 'n' }), skipNodeUpdate: false },
  ...{ service, checks: all },
});
const txn = (operation: object) => ({ type: 'txn', operations: [{ verb: 'set', index: 0, ...operation }] }) as Command;

const machine = new StateMachine();
for (const command of [
  register(instance('full', 1_000), checks('full', 116)),
  register(instance('earlier', 1_000), checks('earlier', 200)),
  ...['a', 'b'].map((id) => register(instance(id, 1_000))),
])
  machine.apply(machine.revision + 1, encodeCommand(command));

test.each<[string, Command, boolean]>([
  ['many tags and many checks', register(instance('new', 2_000), checks('new', 2_000)), true],
  ['one more check', register(undefined, checks('full', 1, 'more')), true],
  ['one more check in a transaction', txn({ kind: 'check', check: checks('full', 1, 'more')[0] }), true],
  ['more tags', register(instance('full', 1_100)), true],
  ['more tags in a transaction', txn({ kind: 'service', node: 'n', service: instance('full', 1_100) }), true],
  ['many checks for several instances', register(undefined, [...checks('a', 100), ...checks('b', 100)]), true],
  ['many tags', register(instance('new', 10_000), checks('new', 2)), false],
  ['many checks', register(instance('new', 2), checks('new', 5_000)), false],
  [
    'a new status above the limit',
    register(instance('earlier', 1_000), checks('earlier', 200, 'c', 'critical')),
    false,
  ],
  ['fewer tags above the limit', register(instance('earlier', 900)), false],
])('a write with %s', (_title, command, isRefused) => {
  const write = new Write(
    encodeCommand(command),
    { token: '', origin: { node: '', address: '', message: '' } },
    'client',
  );
  expect(tagCopiesRefusal(write, machine.view.tables) !== undefined).toBe(isRefused);
});

test('checks that arrive one by one share their tags', () => {
  const [first, second] = machine.view.tables.checks
    .ofInstance('n', 'full')
    .map((row) => decodeDeltas(encodeDeltas([{ table: 'checks', op: 'put', row }]))[0].row.serviceTags);
  expect(first).toHaveLength(1_000);
  expect(second).toBe(first);
});
