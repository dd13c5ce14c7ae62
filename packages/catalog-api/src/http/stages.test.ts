import { httpCall, testPipeline } from '../../test/http-call';
import { PUBLIC } from '../core/calls/read-access';

const handled = () => 'handled';

test('reads about the state count for the limits of their client, and are refused as in Consul', () => {
  const asked = [];
  const { run } = testPipeline({ limits: { isOn: true, refuses: (request) => asked.push(request) > 2 } });
  const ask = (operation) => run(httpCall(operation, '', handled, { token: 't' }));
  for (const path of ['/v1/agent/self', '/metrics', '/v1/kv/{key}', '/v1/kv/{key}']) void ask(`GET ${path}`);
  void ask('PUT /v1/kv/{key}');
  const read = { op: 'read', category: 'KV', token: 't', node: 'n1', address: '10.0.0.1' };
  expect(asked).toEqual([read, read]);
  expect(() => ask('GET /v1/kv/{key}')).toThrow('rate limit exceeded, try again later or against a different server');
});

test('a blocked path is refused even if its response is cached', async () => {
  const blockEndpoints = ['/v1/none'];
  const { read } = testPipeline({ blockEndpoints });
  const evaluate = jest.fn(() => ({ index: 1, watch: [], content: { kind: 'notFound' } }));
  const spec = { topics: [], access: PUBLIC, family: 'kv', evaluate };
  for (let i = 0; i < 4; i++) await read('', spec);
  expect(evaluate).toHaveBeenCalledTimes(2);
  blockEndpoints.push('/v1/kv/');
  await expect(read('', spec)).rejects.toThrow('Endpoint is blocked by agent configuration');
});

test('an apply does not get around a blocked endpoint whose work it can do', () => {
  const ask = (blocked) =>
    testPipeline({ blockEndpoints: [blocked] }).run(httpCall('PUT /v1/apply/{name}', '', handled));
  expect(() => ask('/v1/acl')).toThrow('Endpoint is blocked by agent configuration');
  expect(ask('/v1/acl/bootstrap')).toBe('handled');
});

test('only the listed networks may write, and everybody may read', () => {
  const { run } = testPipeline({ allowWriteFrom: ['10.1.0.0/16'] });
  const ask = (method, address) => run(httpCall(`${method} /v1/kv/{key}`, '', handled, { address }));
  expect([ask('PUT', '10.1.2.3'), ask('GET', '10.2.0.1')]).toEqual(['handled', 'handled']);
  for (const address of ['10.2.0.1', 'unix']) expect(() => ask('PUT', address)).toThrow('Access is restricted');
});
