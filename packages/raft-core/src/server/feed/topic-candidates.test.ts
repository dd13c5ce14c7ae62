import type { ServiceInstance } from '@tribune/model';
import type { Topic } from '@tribune/protocol';
import { encodeCommand, StateMachine, TopicFilter, topicKey, type Command, type Delta } from '@tribune/state-store';
import { candidateTopics, EVERY_SERVICE } from './topic-candidates';

const instance = (id: string, service: string, given: Partial<ServiceInstance> = {}) => ({
  ...{ id, service, kind: '', tags: null, address: '', port: 1, taggedAddresses: null, meta: null },
  ...{ weights: { passing: 1, warning: 1 }, enableTagOverride: false, proxy: null, connectNative: false },
  ...given,
});
const check = (node: string, checkId: string, serviceId: string, serviceName: string, status: string) => ({
  ...{ node, checkId, name: checkId, status, notes: '', output: '', serviceId, serviceName, serviceTags: null },
  ...{ type: '', definition: {} },
});
const register = (node: string, given: Partial<Extract<Command, { type: 'register' }>>): Command => ({
  type: 'register',
  node: { id: '', node, address: '10.0.0.1', datacenter: 'dc1', taggedAddresses: null, meta: null },
  skipNodeUpdate: false,
  checks: [],
  ...given,
});

/** Changes of a small catalog that concern topics in every possible way. */
const HISTORY: readonly Command[] = [
  register('N1', {}),
  register('N1', { service: instance('web1', 'Web') }),
  register('n2', { service: instance('web2', 'web'), checks: [check('n2', 'c', 'web2', 'web', 'passing')] }),
  register('n2', { service: instance('db', 'db') }),
  register('n2', { checks: [check('n2', 'mem', '', '', 'passing')] }),
  register('n2', { checks: [check('n2', 'mem', '', '', 'critical')] }),
  register('n2', { checks: [check('n2', 'c', 'web2', 'web', 'critical')] }),
  register('n3', {
    service: instance('p', 'web-proxy', { kind: 'connect-proxy', proxy: { DestinationServiceName: 'web' } }),
  }),
  register('n3', { checks: [check('n3', 'disk', '', '', 'warning')] }),
  register('n2', { service: instance('db', 'renamed') }),
  { type: 'deregister', node: 'n2', checkId: 'mem' },
  { type: 'deregister', node: 'n2', serviceId: 'web2' },
  register('n1', { node: { ...register('n1', {}), ...{ node: 'N1', id: '', address: '10.9.9.9' } } as never }),
  { type: 'deregister', node: 'n3' },
  { type: 'deregister', node: 'n1' },
  { type: 'entry-set', kind: 'color', name: 'red', value: '{}' },
  { type: 'entry-set', kind: 'terminating-gateway', name: 'Exit', value: '{"Services":[{"Name":"Web"}]}' },
  register('n4', { service: instance('exit', 'exit', { kind: 'terminating-gateway' }) }),
  register('n4', { checks: [check('n4', 'disk', '', '', 'warning')] }),
  { type: 'entry-set', kind: 'terminating-gateway', name: 'Exit', value: '{"Services":[{"Name":"db"}]}' },
  { type: 'entry-set', kind: 'service-defaults', name: 'db', value: '{}' },
  { type: 'deregister', node: 'n4' },
];

const TOPICS: readonly Topic[] = [
  { kind: 'catalog' },
  { kind: 'sessions' },
  { kind: 'entries', of: 'color' },
  { kind: 'entries', of: 'shape' },
  ...['n1', 'n2', 'n3'].map((node) => ({ kind: 'node', node }) as const),
  ...['web', 'db', 'renamed', 'web-proxy', 'none'].map((service) => ({ kind: 'service', service }) as const),
];

describe('the candidate topics of a command', () => {
  it('include all topics that it concerns', () => {
    const machine = new StateMachine();
    const filters = TOPICS.map((topic) => ({ topic, filter: new TopicFilter(topic, machine.view.tables) }));
    const concerned: string[] = [];
    HISTORY.forEach((command, i) => {
      const { deltas } = machine.apply(i + 1, encodeCommand(command));
      const candidates = candidateTopics(machine.view.tables, deltas);
      for (const { topic, filter } of filters) {
        if (filter.next(machine.view.tables, deltas).length === 0) continue;
        concerned.push(topicKey(topic));
        expect(candidates).toContain(topicKey(topic));
      }
    });
    // The test would prove little if the changes left out a kind of topic.
    const quiet = ['sessions', 'service/none', 'entries/shape'];
    expect(new Set(concerned)).toEqual(new Set(TOPICS.map(topicKey).filter((key) => !quiet.includes(key))));
  });

  it('include them for every run of commands, with the tables after the last one', () => {
    const machine = new StateMachine();
    const filters = TOPICS.map((topic) => ({ topic, filter: new TopicFilter(topic, machine.view.tables) }));
    const steps: { deltas: readonly Delta[]; concerned: string[] }[] = [];
    HISTORY.forEach((command, i) => {
      const { deltas } = machine.apply(i + 1, encodeCommand(command));
      const { tables } = machine.view;
      const concerned = filters.filter(({ filter }) => filter.next(tables, deltas).length > 0);
      steps.push({ deltas, concerned: concerned.map(({ topic }) => topicKey(topic)) });
      for (let from = 0; from <= i; from++) {
        const missed = steps.slice(from);
        const candidates = candidateTopics(
          tables,
          missed.flatMap((step) => step.deltas),
        );
        expect([...candidates]).toEqual(expect.arrayContaining(missed.flatMap((step) => step.concerned)));
      }
    });
  });

  it('are few', () => {
    const machine = new StateMachine();
    const deltas: readonly Delta[] = machine.apply(
      1,
      encodeCommand(register('n', { service: instance('a', 'a') })),
    ).deltas;
    expect([...candidateTopics(machine.view.tables, deltas)].sort()).toEqual(['catalog', 'node/n', 'service/a']);
  });
});

test('a change of a gateway with a wildcard concerns every service, and that of another service does not', () => {
  const machine = new StateMachine();
  const commands: readonly Command[] = [
    { type: 'entry-set', kind: 'terminating-gateway', name: 'exit', value: '{"Services":[{"Name":"*"}]}' },
    register('n1', { service: instance('exit', 'exit', { kind: 'terminating-gateway' }) }),
    register('n2', { service: instance('web', 'web') }),
  ];
  const concernsAll = commands.map((command, i) => {
    const { deltas } = machine.apply(i + 1, encodeCommand(command));
    return candidateTopics(machine.view.tables, deltas).has(EVERY_SERVICE);
  });
  expect(concernsAll).toEqual([true, true, false]);
});
