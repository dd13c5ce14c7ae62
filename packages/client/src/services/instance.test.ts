import type { ServiceHealth } from '../api/types';
import { instanceFrom } from '../http/catalog';

const row = (status: string, service: object = {}): ServiceHealth =>
  ({
    Node: { Node: 'n1', Address: '10.0.0.1' },
    Service: { ID: 'web-1', Address: '', Port: 80, Tags: [], Weights: { Passing: 10, Warning: 2 }, ...service },
    Checks: [{ Status: 'passing' }, { Status: status }],
  }) as unknown as ServiceHealth;

test.each([
  ['passing', {}, 10],
  ['warning', {}, 2],
  ['critical', {}, 2],
  ['critical', { Protected: true }, 10],
])('an instance that is %s, %j, has the weight %i', (status, service, weight) => {
  expect(instanceFrom(row(status, service))).toMatchObject({ address: '10.0.0.1', status, weight });
});
