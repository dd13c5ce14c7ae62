import type { Method } from '@tribune/http-api';
import { limitedShortcut, withLimitedReads } from './limited-reads';
import { empty } from './reply';
import { routesFor } from './route';
import { Router } from './router';

const asked: unknown[] = [];
const limits = { isOn: true, refuses: (request: object) => asked.push(request) > 2 } as never;
const router = new Router();
for (const route of routesFor(['GET /v1/kv/{key}', 'PUT /v1/kv/{key}', 'GET /v1/agent/self', 'GET /metrics']))
  router.add({ ...route, handler: () => empty(200) });

const ask = (method: Method, path: string): unknown => {
  const match = withLimitedReads(router, limits).find(path);
  const call = { caller: { token: 't', origin: { node: 'n', address: '10.0.0.1' } } } as never;
  return match.kind === 'found' && match.endpoint.handler(method)!(call);
};

test('reads about the state count for the limits of their client, and are refused as in Consul', () => {
  for (const path of ['/v1/agent/self', '/metrics', '/v1/kv/a', '/v1/kv/b']) ask('GET', path);
  ask('PUT', '/v1/kv/a');
  const read = { op: 'read', category: 'KV', token: 't', node: 'n', address: '10.0.0.1' };
  expect(asked).toEqual([read, read]);
  expect(() => ask('GET', '/v1/kv/c')).toThrow('rate limit exceeded, try again later or against a different server');
  expect(limitedShortcut(() => ({}) as never, limits)({} as never)).toBeUndefined();
});
