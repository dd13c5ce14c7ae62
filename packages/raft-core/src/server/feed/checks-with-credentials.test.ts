import { encodeCommand, StateMachine, type Command } from '@tribune/state-store';
import { aCheck, aNode, aService } from '@tribune/state-store/testing';
import { checksWithCredentials } from './checks-with-credentials';

const SECRET = { HTTP: 'http://web/health', Header: { Authorization: ['Bearer x'] } };

function scene() {
  const machine = new StateMachine();
  const apply = (command: Command) => machine.apply(machine.revision + 1, encodeCommand(command));
  const register = (node: string, more: object) =>
    apply({ type: 'register', node: aNode({ node }), skipNodeUpdate: false, checks: [], ...more });
  register('A', { service: aService({ id: 'web', service: 'web' }) });
  register('b', { service: aService({ id: 'db', service: 'db' }) });
  return {
    apply,
    register,
    check: (node: string, checkId: string, serviceId: string, definition: object) =>
      register(node, { checks: [aCheck({ node, checkId, serviceId, definition })] }),
    found: (service: string) => checksWithCredentials(machine.view, service).map(({ row }) => row.checkId),
  };
}

it('finds the checks of instances and of their nodes, whether they came before or after the first question', () => {
  const { check, found } = scene();
  check('A', 'early', 'web', SECRET);
  check('A', 'plain', 'web', { HTTP: 'http://web/health' });
  expect([found('web'), found('db')]).toEqual([['early'], []]);
  check('b', 'host', '', SECRET);
  expect([found('web'), found('db')]).toEqual([['early'], ['host']]);
});

it('follows checks that gain or lose their credentials, or are removed', () => {
  const { apply, check, found } = scene();
  expect(found('web')).toEqual([]);
  for (const id of ['one', 'two', 'three']) check('A', id, 'web', SECRET);
  check('A', 'one', 'web', {});
  apply({ type: 'deregister', node: 'a', checkId: 'three' });
  expect(found('web')).toEqual(['two']);
  check('A', 'two', 'web', {});
  expect(found('web')).toEqual([]);
});

it("finds a node's check when an instance or a proxy of the service comes to that node", () => {
  const { register, check, found } = scene();
  check('b', 'host', '', SECRET);
  expect([found('web'), found('api')]).toEqual([[], []]);
  register('b', { service: aService({ id: 'web', service: 'web' }) });
  const proxy = { DestinationServiceName: 'api' };
  register('b', { service: aService({ id: 'proxy', service: 'proxy', kind: 'connect-proxy', proxy }) });
  expect([found('web'), found('api')]).toEqual([['host'], ['host']]);
});
