import {
  addressOf,
  checksText,
  percent,
  protectionText,
  stateOf,
  totalWeight,
  type Check,
  type Instance,
} from './instance';

const check = (CheckID: string, Status: string, own: Partial<Check> = {}): Check => ({
  ...{ Node: 'n1', CheckID, Name: CheckID, Status, Notes: '', Output: '', ServiceID: 'web-1', Type: '' },
  ...own,
});
const instance = (...Checks: Check[]): Instance => ({
  Node: { Node: 'n1', Address: '10.0.0.1', TaggedAddresses: null, Meta: null },
  Service: {
    ...{ ID: 'web-1', Service: 'web', Tags: null, Address: '', Port: 80, Meta: null },
    Weights: { Passing: 10, Warning: 2 },
  },
  Checks,
});
const node = (status: string) => check('serfHealth', status, { ServiceID: '' });
const drained = check('_service_drain:web-1', 'critical', { Notes: 'new kernel\nfor all' });

test.each([
  [[node('passing'), check('http', 'passing')], 'passing', 'all 2 passing', 10],
  [[node('passing'), check('http', 'warning', { Output: 'slow\nvery' })], 'warning', 'http: slow', 2],
  [[node('critical'), check('http', 'warning')], 'critical', 'serfHealth: critical', 0],
  [[node('critical'), drained], 'maintenance', 'drained: new kernel', 0],
  [[check('_node_maintenance', 'critical', { ServiceID: '' })], 'maintenance', 'node: maintenance', 0],
  [
    [check('_service_drain:w', 'critical', { Notes: 'This service is drained: it gets no new requests.' })],
    ...(['maintenance', 'drained', 0] as const),
  ],
  [[], 'passing', 'no checks', 10],
])('%#: state, reason and weight', (checks, state, text, weight) => {
  const one = instance(...checks);
  expect([stateOf(one), checksText(one), totalWeight([one])]).toEqual([state, text, weight]);
});

test('a protected instance keeps its weight, and the page says so', () => {
  const one = instance(node('critical'));
  const kept: Instance = { ...one, Service: { ...one.Service, Protected: true } };
  expect([stateOf(kept), totalWeight([kept, one])]).toEqual(['critical', 10]);
  expect(protectionText([one])).toBe('');
  expect(protectionText([kept, one])).toBe(
    'Too few instances are healthy, so responses still include 1 unhealthy one.',
  );
  expect(protectionText([kept, kept])).toBe(
    'Too few instances are healthy, so responses still include 2 unhealthy ones.',
  );
});

test('the address of the node stands in for that of the service', () => {
  expect(addressOf(instance())).toBe('10.0.0.1:80');
  const six = instance();
  expect(addressOf({ ...six, Service: { ...six.Service, Address: '::1', Port: 0 } })).toBe('[::1]');
});

test('a part of nothing is nothing', () => expect([percent(0, 0), percent(1, 3)]).toEqual(['0 %', '33 %']));
