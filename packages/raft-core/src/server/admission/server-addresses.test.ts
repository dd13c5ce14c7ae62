import { leasedNode } from '@tribune/model';
import { encodeCommand, StateMachine, type Command } from '@tribune/state-store';
import { aCheck, aNode, aService } from '@tribune/state-store/testing';
import { serverAddressRefusal } from './server-addresses';
import { Write } from './write';

const SERVER = '10.0.0.1';
const instance = (id: string, address: string) =>
  aService({ node: 'leased', id, service: 'web', address, lease: { id, ttlMs: 60_000 } });
const check = (id: string, HTTP = '/') =>
  aCheck({ node: 'leased', checkId: id, serviceId: id, definition: { HTTP, Interval: '1s' } });
const register = (service, ...checks): Command => ({
  ...{ type: 'register', node: leasedNode('dc1'), skipNodeUpdate: true, service, checks },
});

const machine = new StateMachine();
const COMMANDS: Command[] = [
  {
    ...{ type: 'register', skipNodeUpdate: false, checks: [] },
    node: aNode({ node: 'server', address: SERVER, taggedAddresses: { wan: 'fd00::1' } }),
    service: aService({ node: 'server', id: 'consul', service: 'consul' }),
  },
  { type: 'register', node: aNode({ node: 'client', address: '10.0.0.2' }), skipNodeUpdate: false, checks: [] },
  register(instance('old', SERVER), check('old')),
];
for (const command of COMMANDS) machine.apply(machine.revision + 1, encodeCommand(command));

function isRefused(command: Command, node: string, address: string): boolean {
  const write = new Write(encodeCommand(command), { token: '', origin: { node, address, message: '' } }, 'client');
  return serverAddressRefusal(write, machine.view.tables) !== undefined;
}

test.each<[string, Command, boolean]>([
  ["lease the server's address", register(instance('new', SERVER)), true],
  ['spell it as IPv6', register(instance('new', `::ffff:${SERVER}`)), true],
  ['lease its WAN address', register(instance('new', 'fd00:0::1')), true],
  ['change the check of an instance there', register(instance('old', SERVER), check('old', '/secret')), true],
  ['repeat the registration of that instance', register(instance('old', SERVER), check('old')), false],
  ['move it away', register(instance('old', '10.0.0.7'), check('old', '/other')), false],
  ["lease a client agent's address", register(instance('new', '10.0.0.2'), check('new')), false],
])('a caller elsewhere that tries to %s', (_title, command, expected) => {
  expect([isRefused(command, 'server', '10.0.0.7'), isRefused(command, 'client', 'unix')]).toEqual([
    expected,
    expected,
  ]);
  expect([isRefused(command, 'server', '127.0.0.1'), isRefused(command, 'client', SERVER)]).toEqual([false, false]);
});
