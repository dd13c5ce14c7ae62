import { addressOf } from './address';

test('parts of the path are encoded, the rest goes to the query', () => {
  expect(addressOf('GET /v1/kv/{key}', { key: 'app/a b', raw: true })).toEqual({
    method: 'GET',
    path: '/v1/kv/app/a%20b',
    query: { raw: true },
  });
  expect(addressOf('DELETE /v1/catalog/instance/{node}/{service}', { node: 'a/b', service: 'c/d' })).toEqual({
    method: 'DELETE',
    path: '/v1/catalog/instance/a%2Fb/c/d',
    query: {},
  });
});

test('without required parameters, none have to be given', () => {
  expect(addressOf('GET /v1/agent/self')).toEqual({ method: 'GET', path: '/v1/agent/self', query: {} });
});
