import { createServer } from 'node:http';
import { ServerApi } from './server-api';

const ASKER = { agent: { node: 'a', address: '127.0.0.1' }, token: '', signal: new AbortController().signal };

test('an error status is a result only if the question expects it, and its body is one', async () => {
  const server = createServer(({ url }, response) =>
    response.writeHead(429).end(url === '/v1/health' ? '{"Healthy":false}' : 'rate limit exceeded'),
  );
  const api = new ServerApi(
    (connection) => server.emit('connection', connection),
    () => undefined,
  );
  expect((await api.ask({ path: ['health'], resultStatus: 429 }, ASKER)).json).toEqual({ Healthy: false });
  await expect(api.ask({ path: ['health'] }, ASKER)).rejects.toThrow('Healthy');
  await expect(api.ask({ path: ['limited'], resultStatus: 429 }, ASKER)).rejects.toThrow('rate limit exceeded');
  api.close();
});
