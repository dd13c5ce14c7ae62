import type { NodeRow, ServiceRow } from '../../live/rows';
import { causesOf, type Situation } from './causes';

type State = 'Critical' | 'Warning' | 'Passing';
interface Own {
  readonly node?: string;
  readonly address?: string;
  readonly output?: string;
}

const service = (Name: string, state: State, { node = 'n1', address = '', output = '' }: Own = {}): ServiceRow => ({
  ...({ Name, Tags: null, InstanceCount: 1, ChecksCritical: 0, ChecksWarning: 0 } as ServiceRow),
  Instances: { Passing: 0, Maintenance: 0, Warning: 0, Critical: 0, [state]: 1 },
  Reason:
    state === 'Passing' ? undefined : { Node: node, CheckID: 'c', Name: 'http', Output: output, Address: address },
});
const failed = { Node: 'worker-17', Address: '10.4.2.17' } as NodeRow;
const NOTHING: Situation = {
  services: [],
  failedNodes: [],
  pulses: new Map(),
  upstreams: new Map(),
  serviceTimes: new Map(),
  downSince: () => undefined,
};

/** `payments-db (payments: its check names 10.4.2.17, tax)` */
const told = (now: Partial<Situation>): readonly string[] =>
  causesOf({ ...NOTHING, ...now }).map(({ node, service: own, symptoms }) => {
    const texts = symptoms.map(({ row, probably }) => row.Name + (probably ? `: ${probably}` : ''));
    return `${node?.Node ?? own!.Name}${texts.length > 0 ? ` (${texts.join(', ')})` : ''}`;
  });

test('services are listed under the node that explains them, all others by themselves', () => {
  const services = [
    service('accounts', 'Passing'),
    service('images', 'Warning'),
    service('payments', 'Critical', { node: 'n2', output: 'dial tcp 10.4.2.17:5432: refused' }),
    service('payments-db', 'Critical', { node: 'worker-17' }),
    service('tax', 'Critical', { node: 'n3', output: 'dial tcp 10.4.2.170:80: refused' }),
  ];
  expect(told({ services, failedNodes: [failed] })).toEqual([
    'worker-17 (payments: its check names 10.4.2.17, payments-db)',
    'tax',
    'images',
  ]);
});

test('a service that failed minutes before its node is a failure of its own', () => {
  const services = ['mail', 'web'].map((name) => service(name, 'Critical', { node: 'worker-17' }));
  const serviceTimes = new Map([
    ['mail', Date.parse('2027-01-01T15:55Z')],
    ['web', Date.parse('2027-01-01T15:57Z')],
  ]);
  const downSince = () => Date.parse('2027-01-01T15:58:03Z');
  expect(told({ services, failedNodes: [failed], serviceTimes, downSince })).toEqual(['worker-17 (web)', 'mail']);
});

test('a failed service explains those whose checks name its instance, and those that call it and fell ill soon after', () => {
  const services = [
    service('cart', 'Critical', { output: 'no route to 10.0.0.9' }),
    service('checkout', 'Warning'),
    service('db', 'Critical', { address: '10.0.0.9' }),
    service('search', 'Warning'),
  ];
  const pulses = new Map([
    ['db', 'p40c'],
    ['cart', 'p41c'],
    ['checkout', 'p47w'],
    ['search', 'p30w'],
  ]);
  const upstreams = new Map([
    ['checkout', ['cart']],
    ['search', ['db']],
  ]);
  expect(told({ services, pulses, upstreams })).toEqual([
    'db (cart: its check names 10.0.0.9, checkout: it calls cart)',
    'search',
  ]);
});

test('a service with the same error does not explain its caller', () => {
  const services = ['mail', 'shop'].map((name) =>
    service(name, 'Critical', { output: 'dial tcp 10.9.0.5:5432: refused' }),
  );
  expect(told({ services, upstreams: new Map([['shop', ['mail']]]) })).toEqual(['mail', 'shop']);
});

test('services that call each other stay visible', () => {
  const services = [service('a', 'Critical'), service('b', 'Critical')];
  const upstreams = new Map([
    ['a', ['b']],
    ['b', ['a']],
  ]);
  expect(told({ services, upstreams })).toEqual(['b (a: it calls b)']);
});

test('the address of the own machine explains nothing', () => {
  const services = [
    service('a', 'Critical', { address: '10.0.0.5', output: 'GET http://10.0.0.5:80/: refused' }),
    service('b', 'Critical', { address: '10.0.0.5' }),
    service('c', 'Critical', { address: '10.0.0.6', output: 'dial tcp 127.0.0.1:80: refused' }),
    service('d', 'Critical', { address: '127.0.0.1' }),
  ];
  expect(told({ services })).toEqual(['a', 'b', 'c', 'd']);
});
