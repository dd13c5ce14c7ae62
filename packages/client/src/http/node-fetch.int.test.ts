import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { nodeFetch } from './node-fetch';

const server = createServer((request, response) => response.writeHead(Number(request.url!.slice(1))).end('text'));
beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => server.close().closeAllConnections());

describe.each([
  ['without TLS settings', undefined, false],
  ['with TLS settings', () => ({ servername: 'server.dc1.consul' }), true],
])('at a plain address %s', (_, tls, keepAlive) => {
  const get = (status: number) =>
    nodeFetch(tls, { keepAlive })(`http://127.0.0.1:${(server.address() as AddressInfo).port}/${status}`, {});

  test.each([
    [200, 'text'],
    [204, ''],
    [205, ''],
    [304, ''],
  ])('status %d is a response', async (status, text) => {
    const response = await get(status);
    expect([response.status, await response.text()]).toEqual([status, text]);
  });

  test('a status that no response can have fails the request, and not the process', () =>
    expect(get(999)).rejects.toThrow('status'));
});
