import { leasedNode } from '@tribune/model';
import { encodeCommand, StateMachine, type Command } from '@tribune/state-store';
import { aCheck, aNode, aService } from '@tribune/state-store/testing';
import { loopbackCheckRefusal } from './loopback-checks';
import { Write } from './write';

const LOOPBACK = '127.0.0.1';
const instance = (id: string, address: string) =>
  aService({ node: 'leased', id, service: 'web', address, lease: { id, ttlMs: 60_000 } });
const check = (id: string, HTTP = '/', status = 'critical') =>
  aCheck({ node: 'leased', checkId: id, serviceId: id, status, definition: { HTTP, Interval: '1s' } });
const register = (service, ...checks): Command => ({
  type: 'register',
  node: leasedNode('dc1'),
  skipNodeUpdate: true,
  service,
  checks,
});
const txn = (operation: object) => ({ type: 'txn', operations: [{ verb: 'set', index: 0, ...operation }] }) as Command;

const machine = new StateMachine();
const COMMANDS: Command[] = [
  { type: 'register', node: aNode({ node: 'server', address: LOOPBACK }), skipNodeUpdate: false, checks: [] },
  register(instance('remote', '10.0.0.7'), check('remote')),
  register(instance('local', LOOPBACK), check('local')),
];
for (const command of COMMANDS) machine.apply(machine.revision + 1, encodeCommand(command));

function isRefused(command: Command, address: string): boolean {
  const write = new Write(
    encodeCommand(command),
    { token: '', origin: { node: 'server', address, message: '' } },
    'client',
  );
  return loopbackCheckRefusal(write, machine.view.tables) !== undefined;
}

test.each<[string, Command, boolean]>([
  ['register loopback with a check', register(instance('new', LOOPBACK), check('new')), true],
  ['move its instance there', register(instance('remote', LOOPBACK)), true],
  ['move it in a transaction', txn({ kind: 'service', node: 'leased', service: instance('remote', LOOPBACK) }), true],
  ["change a local instance's check", register(undefined, check('local', '/secret')), true],
  ['change it in a transaction', txn({ kind: 'check', check: check('local', '/secret') }), true],
  ['register loopback without a check', register(instance('new', LOOPBACK)), false],
  ['register its own address', register(instance('new', '10.0.0.7'), check('new')), false],
  ['set the status of a check', txn({ kind: 'check', check: check('local', '/', 'passing') }), false],
])('a client of another machine that tries to %s', (_title, command, expected) => {
  expect([isRefused(command, '10.0.0.7'), isRefused(command, '127.0.0.5')]).toEqual([expected, false]);
});
