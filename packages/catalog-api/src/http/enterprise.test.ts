import { asksForPeer, reaches, type OperationName } from '@tribune/http-api';
import { Query } from '@tribune/platform/http';
import { enterpriseRefusal } from './enterprise';

const reach = (name: string) => reaches[name as OperationName];

const refusal = (route: string, query: string, headers = {}): unknown => {
  const reply = enterpriseRefusal(reach(route), headers, Query.parse(query)!);
  return reply && [reply.status, (reply.body as { bytes: string }).bytes];
};
const NAMESPACE = [400, 'Invalid query parameter: "ns" - Namespaces are a Consul Enterprise feature'];
const PARTITION = [400, 'Invalid query parameter: "partition" - Partitions are a Consul Enterprise feature'];

test.each([
  ['GET /v1/kv/{key}', 'ns=x', NAMESPACE],
  ['GET /v1/health/service/{service}', 'partition=x', PARTITION],
  ['PUT /v1/agent/check/pass/{id}', 'ns=x&partition=x', NAMESPACE],
  ['GET /v1/catalog/nodes', 'ns=x', undefined],
  ['GET /v1/catalog/nodes', 'partition=default', PARTITION],
  ['GET /v1/agent/members', 'partition=x', PARTITION],
  ['GET /v1/status/leader', 'ns=x&partition=x', undefined],
  ['PUT /v1/txn', 'ns=x', undefined],
  ['GET /v1/kv/{key}', 'ns=&partition=', undefined],
  ['GET /v1/health/service/{service}', 'sg=x', [500, 'sameness groups are not supported in consul CE']],
  ['GET /v1/catalog/service/{service}', 'sg=x', undefined],
])('%s?%s', (route, query, expected) => {
  expect(refusal(route, query)).toEqual(expected);
});

test('the headers are refused too', () => {
  expect(refusal('GET /v1/kv/{key}', '', { 'x-consul-partition': 'x' })).toEqual([
    400,
    'Invalid header: "X-Consul-Partition" - Partitions are a Consul Enterprise feature',
  ]);
});

test.each([
  ['GET /v1/health/service/{service}', 'peer=x', true],
  ['GET /v1/catalog/connect/{service}', 'peer=x', true],
  ['GET /v1/health/service/{service}', 'peer=', false],
  ['GET /v1/health/node/{node}', 'peer=x', false],
])('%s?%s asks for a peer: %s', (route, query, expected) => {
  expect(asksForPeer(reach(route), Query.parse(query)!)).toBe(expected);
});

test.each(['GET /v1/acl/token/self', 'POST /v1/acl/logout', 'PUT /v1/agent/token/{type}'] as const)(
  '%s accepts only the default tenant',
  (route) => {
    const statusOf = (name: string) =>
      enterpriseRefusal(reach(route), { 'x-consul-namespace': name }, Query.parse(`partition=${name}`)!)?.status;
    expect([statusOf('default'), statusOf('shop')]).toEqual([undefined, 400]);
  },
);
