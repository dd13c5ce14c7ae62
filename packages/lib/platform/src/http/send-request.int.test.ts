import { once } from 'node:events';
import { createServer as createHttp } from 'node:http';
import { createServer as createHttps } from 'node:https';
import { connect, createServer, type AddressInfo, type Server } from 'node:net';
import { readFileSync } from 'node:fs';
import { TestAuthority } from '../../../formats/src/testing/test-authority';
import { expectedServer } from '../tls/server-name';
import { sendRequest, type Asked, type RequestBody } from './send-request';
import { throughProxy } from './through-proxy';

const servers: Server[] = [];
const listen = async (server: Server): Promise<number> => {
  servers.push(server);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
};
let authority: TestAuthority | undefined;
afterEach(() => {
  for (const server of servers.splice(0)) server.close();
  authority?.remove();
});

const ask = (asked: Asked, body?: RequestBody): Promise<string> =>
  new Promise((resolve, reject) => {
    sendRequest({ agent: false, ...asked }, body, async (answer) => {
      resolve(Buffer.concat(await answer.toArray()).toString());
    }).on('error', reject);
  });

/** What a client sends, as bytes. */
async function sent(asked: Asked, body?: RequestBody): Promise<string> {
  const port = await listen(
    createServer((socket) =>
      socket.once('data', (bytes) => socket.end(`HTTP/1.1 200 OK\r\nContent-Length: ${bytes.length}\r\n\r\n${bytes}`)),
    ),
  );
  return ask({ host: '127.0.0.1', port, ...asked }, body);
}

test.each(['GET', 'DELETE', 'PUT', 'OPTIONS'])('a body has its length with %s', async (method) => {
  const request = await sent({ method, headers: { 'X-Team': 'Łódź\r\nX-Admin: 1' } }, 'żółw');
  expect(request).toMatch(/\r\nContent-Length: 7\r\n[^]*\r\n\r\nżółw$/);
  expect(request).toContain('\r\nX-Team: Łódź X-Admin: 1\r\n');
});

test('without a body there is no length for GET', async () => {
  expect(await sent({ method: 'GET' }, '')).not.toMatch(/content-length|transfer-encoding/i);
  expect(await sent({ method: 'PUT' }, '')).toContain('Content-Length: 0');
});

test('a proxy gets the whole address, and its password', async () => {
  const port = await listen(
    createHttp((request, answer) => {
      answer.end(
        JSON.stringify([
          request.url,
          request.headers.host,
          request.headers['proxy-authorization'],
          request.headers['x-a'],
        ]),
      );
    }),
  );
  const environment = { HTTP_PROXY: `http://me:p%40ss@127.0.0.1:${port}` };
  const asked = throughProxy({ host: 'web.example', port: 8500, path: '/v1?a', headers: { 'X-A': '1' } }, environment);
  const secret = `Basic ${Buffer.from('me:p@ss').toString('base64')}`;
  expect(JSON.parse(await ask(asked))).toEqual(['http://web.example:8500/v1?a', 'web.example:8500', secret, '1']);
});

/** A SOCKS proxy that connects to `port` for `web.example`, and asks for a password. */
const socks = (port: number) =>
  createServer((client) => {
    const replies: Readonly<Record<string, (bytes: Buffer) => void>> = {
      '05020002': () => client.write(Buffer.from([5, 2])),
      '01026d65026e6f': () => client.write(Buffer.from([1, 1])),
      '01026d6502776f': () => client.write(Buffer.from([1, 0])),
      [`0501000303${Buffer.from('web').toString('hex')}01bb`]: () => {
        client.write(Buffer.from([5, 0, 0, 1, 127, 0, 0, 1, 0, 80]));
        client.pipe(connect(port, '127.0.0.1')).pipe(client);
      },
    };
    const next = (): void =>
      void client.once('data', (bytes) => {
        const reply = replies[bytes.toString('hex')];
        if (!reply) return void client.write(Buffer.from([5, 4, 0, 1, 0, 0, 0, 0, 0, 0]));
        reply(bytes);
        if (bytes[1] !== 1) next();
      });
    next();
  });

test('a SOCKS proxy connects to any host, with a password', async () => {
  const target = await listen(createHttp((request, answer) => void answer.end(`it is ${request.headers.host}`)));
  const proxy = await listen(socks(target));
  const through = (host: string, password: string) =>
    ask(throughProxy({ host, port: 443 }, { HTTP_PROXY: `socks5://me:${password}@127.0.0.1:${proxy}` }));
  expect(await through('web', 'wo')).toBe('it is web:443');
  await expect(through('none', 'wo')).rejects.toThrow(/does not connect to none: .*HostUnreachable/);
  await expect(through('web', 'no')).rejects.toThrow('Authentication failed');
});

test('TLS goes through a tunnel of the proxy to the server, whose certificate is verified for an IP address, too', async () => {
  authority = await TestAuthority.create();
  const { certFile, keyFile, caFile } = await authority.settings('web.example', { ipAddresses: ['10.0.0.9'] });
  const tls = { cert: readFileSync(certFile), key: readFileSync(keyFile) };
  const target = await listen(createHttps(tls, (request, answer) => void answer.end(`it is ${request.url}`)));
  const tunnels: (string | undefined)[] = [];
  const proxy = createHttp().on('connect', (request, socket) => {
    tunnels.push(request.url);
    if (request.url === 'no.example:443') return socket.end('HTTP/1.1 403 Forbidden\r\n\r\n');
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    socket.pipe(connect(target, '127.0.0.1')).pipe(socket);
  });
  const environment = { HTTPS_PROXY: `127.0.0.1:${await listen(proxy)}` };
  const through = (host: string, name = '') => {
    const asked = { protocol: 'https:', host, path: '/a', ca: readFileSync(caFile), ...expectedServer(name, host) };
    return ask(throughProxy(asked, environment));
  };
  expect(await through('web.example')).toBe('it is /a');
  expect(await through('10.0.0.9')).toBe('it is /a');
  expect(await through('other.example', '10.0.0.9')).toBe('it is /a');
  await expect(through('10.0.0.8')).rejects.toThrow('10.0.0.8');
  await expect(through('no.example')).rejects.toThrow('the proxy refuses to connect to no.example:443: 403 Forbidden');
  expect(tunnels).toEqual(['web.example:443', '10.0.0.9:443', 'other.example:443', '10.0.0.8:443', 'no.example:443']);
});
