import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { once } from 'node:events';
import { createSecureServer } from 'node:http2';
import { connect, type AddressInfo } from 'node:net';
import { gzipSync } from 'node:zlib';
import { SELF_SIGNED } from '../../testing/self-signed';
import { httpProbe, type HttpProbeOptions } from './http-probe';

let server: Server;
let base: string;
let seen: IncomingMessage[];
let answer: (request: IncomingMessage, response: ServerResponse) => void;

beforeEach(async () => {
  seen = [];
  answer = (_request, response) => response.end('fine\n');
  server = createServer((request, response) => {
    seen.push(request);
    answer(request, response);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  base = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterEach(async () => {
  server.closeAllConnections();
  if (server.listening) await new Promise((resolve) => server.close(resolve));
});

const DEFAULTS: Omit<HttpProbeOptions, 'url'> = {
  method: '',
  header: {},
  body: '',
  disableRedirects: false,
  tlsServerName: '',
  tlsSkipVerify: false,
  timeoutMs: 10_000,
  outputBytesMax: 4096,
};
const run = (options: Partial<HttpProbeOptions> = {}): Promise<{ status: string; output: string }> =>
  httpProbe({ ...DEFAULTS, url: `${base}/`, ...options }).run(new AbortController().signal);

test("the output is formatted like Consul's", async () => {
  expect(await run()).toEqual({ status: 'passing', output: `HTTP GET ${base}/: 200 OK Output: fine\n` });
});

test("the request has Consul's user agent and accepts text", async () => {
  await run();
  expect(seen[0]!.headers).toMatchObject({
    'user-agent': 'Consul Health Check',
    accept: 'text/plain, text/*, */*',
    connection: 'close',
  });
});

test('method, headers, host and body are configurable', async () => {
  let body = '';
  answer = (request, response) => request.on('data', (chunk) => (body += chunk)).on('end', () => response.end());
  await run({ method: 'POST', header: { Host: ['web.local'], 'X-A': ['1', '2'], 'User-Agent': ['me'] }, body: '{}' });
  expect([seen[0]!.method, body]).toEqual(['POST', '{}']);
  expect(seen[0]!.headers).toMatchObject({ host: 'web.local', 'x-a': '1, 2', 'user-agent': 'me' });
});

test('a timeout is critical', async () => {
  answer = () => undefined;
  expect(await run({ timeoutMs: 50 })).toEqual({
    status: 'critical',
    output: `Get "${base}/": context deadline exceeded (Client.Timeout exceeded while awaiting headers)`,
  });
});

test("a refused connection is critical, with Consul's error", async () => {
  await new Promise((resolve) => server.close(resolve));
  const port = base.split(':')[2];
  expect(await run()).toEqual({
    status: 'critical',
    output: `Get "${base}/": dial tcp 127.0.0.1:${port}: connect: connection refused`,
  });
});

test('a server without TLS is critical, with an error that does not change', async () => {
  const secure = base.replace('http:', 'https:');
  expect((await run({ url: `${secure}/` })).output).toBe(
    `Get "${secure}/": http: server gave HTTP response to HTTPS client`,
  );
});

test.each([
  ['/health', `Get "/health": unsupported protocol scheme ""`],
  ['http://[127.0.0.1]/health', 'parse "http://[127.0.0.1]/health": invalid IP-literal'],
])('the URL %s is critical', async (url, output) => {
  expect(await run({ url })).toEqual({ status: 'critical', output });
});

test('a body has its length with GET, and text in headers is UTF-8', async () => {
  await run({ method: 'GET', header: { 'X-Team': ['Łódź'] }, body: '{"query":"ż"}' });
  expect(seen[0]!.headers).toMatchObject({ 'content-length': '14', 'x-team': Buffer.from('Łódź').toString('latin1') });
});

test('a host outside is asked through the proxy of the environment', async () => {
  process.env['HTTP_PROXY'] = base;
  const url = 'http://web.example/health';
  answer = (request, response) => response.end(request.url);
  expect(await run({ url })).toEqual({ status: 'passing', output: `HTTP GET ${url}: 200 OK Output: ${url}` });
  await new Promise((resolve) => server.close(resolve));
  expect((await run({ url })).output).toBe(
    `Get "${url}": proxyconnect tcp: dial tcp ${base.slice('http://'.length)}: connect: connection refused`,
  );
  delete process.env['HTTP_PROXY'];
});

test('a status without a reason keeps its place for one', async () => {
  answer = (_request, { socket }) => socket!.end('HTTP/1.1 200 \r\nContent-Length: 4\r\n\r\nfine');
  expect((await run()).output).toBe(`HTTP GET ${base}/: 200  Output: fine`);
});

describe('expectations', () => {
  test.each([
    [401, 'passing', '401 Unauthorized Output'],
    [200, 'critical', '200 OK (expected status 204,400-403) Output'],
    [429, 'warning', '429 Too Many Requests (expected status 204,400-403) Output'],
  ])('with a list of status codes, %d is %s', async (code, status, text) => {
    answer = (_request, response) => response.writeHead(code).end();
    expect(await run({ expectedStatus: '204,400-403' })).toEqual({ status, output: `HTTP GET ${base}/: ${text}: ` });
  });

  test('an expected redirect is not followed', async () => {
    answer = (_request, response) => response.writeHead(302, { location: '/login' }).end();
    expect((await run({ expectedStatus: '302' })).status).toBe('passing');
    expect(seen).toHaveLength(1);
  });

  test('the body must contain the pattern', async () => {
    expect((await run({ expectedBody: 'fin+e' })).status).toBe('passing');
    expect(await run({ expectedBody: '"UP"' })).toEqual({
      status: 'critical',
      output: `HTTP GET ${base}/: 200 OK (expected the body to match \`"UP"\`) Output: fine\n`,
    });
  });

  test('the pattern is searched in a compressed body', async () => {
    answer = (_request, response) => response.writeHead(200, { 'content-encoding': 'gzip' }).end(gzipSync('fine'));
    expect((await run({ expectedBody: '^fine$' })).status).toBe('passing');
  });

  test('a check can expect an upgrade', async () => {
    server.on('upgrade', (_request, socket) =>
      socket.end('HTTP/1.1 101 OK\r\nUpgrade: a\r\nConnection: Upgrade\r\n\r\n'),
    );
    const header = { Upgrade: ['a'], Connection: ['Upgrade'] };
    expect((await run({ header, expectedStatus: '101' })).status).toBe('passing');
  });

  test('a matching body does not make up for the status', async () => {
    answer = (_request, response) => response.writeHead(500).end('fine');
    expect((await run({ expectedBody: 'fine' })).status).toBe('critical');
  });

  test('the pattern is searched beyond the output, but only in the first 16 KiB of the body', async () => {
    answer = (_request, response) => response.end(`${'.'.repeat(16_000)}early${'.'.repeat(1_000)}late`);
    expect(await run({ expectedBody: 'early', outputBytesMax: 3 })).toEqual({
      status: 'passing',
      output: `HTTP GET ${base}/: 200 OK Output: ate`,
    });
    expect((await run({ expectedBody: 'late' })).output).toContain('expected the first 16384 bytes of the body to');
  });
});

test.each([200, 302])(
  'the target gets the credentials, and the output of a response with %d has none',
  async (code) => {
    answer = ({ url, headers }, response) =>
      response
        .writeHead(code, { location: url })
        .end(`${url} ${headers.authorization} ${String(headers['x-key'])} fine`);
    const url = `${base.replace('//', '//probe:pass%20word@')}/?key=of-query&n=1`;
    const { output } = await run({ url, header: { 'X-Key': ['of-header'] }, disableRedirects: true });
    expect(seen[0]).toMatchObject({ url: '/?key=of-query&n=1', headers: { 'x-key': 'of-header' } });
    expect(atob(seen[0].headers.authorization.slice(6))).toBe('probe:pass word');
    expect(output).toContain(`${base.replace('//', '//***@')}/?key=***&n=***: ${code}`);
    expect(output).toContain('Output: /?***&n=1 Basic *** *** fine');
  },
);

test.each(['http://probe:made-up@127.0.0.1:0/?key=made-up', 'http://probe:made/up@127.0.0.1/', 'probe:made-up@host'])(
  'the error for %s has no credentials',
  async (url) => {
    expect(await run({ url })).toEqual({ status: 'critical', output: expect.not.stringContaining('made') });
  },
);

test.each([
  ['PUT', '/v1/agent/check/register', 0],
  ['put', '/v1/x/../agent/service/%72egister?a=b', 0],
  ['PUT', '/moved', 1],
])('a guarded check registers no further one with %s %s', async (method, path, requests) => {
  answer = ({ url }, response) =>
    response.writeHead(url === '/moved' ? 307 : 200, { location: '/v1/agent/check/register' }).end();
  const check = { method, url: base + path, body: '{}' };
  const { output } = await run({ ...check, guard: async (host) => host });
  expect([output, seen.length]).toEqual([expect.stringContaining('may not send a registration'), requests]);
  expect((await run(check)).status).toBe('passing');
});

test.each(['plain', 'compressed', 'broken'])('no cut of a %s body leaves a part of a credential', async (form) => {
  const secret = 'QWÉRTZUIÖP';
  const page = Buffer.from(`<${secret}><${secret}>`);
  for (let bytes = 1; bytes <= page.length; bytes++) {
    answer = (_request, response) => {
      if (form === 'broken') response.write(page.subarray(0, bytes), () => response.socket.end());
      else if (form === 'plain') response.end(page);
      else response.setHeader('content-encoding', 'gzip').end(gzipSync(page));
    };
    const { output } = await run({ header: { 'X-Key': [secret] }, outputBytesMax: form === 'broken' ? 8 : bytes });
    expect(output.split('Output: ')[1]).toMatch(/^[<>*]*$/);
  }
});

describe('with HTTP/2', () => {
  let secure;
  let port;
  const ask = (options) => run({ url: `https://127.0.0.1:${port}/`, tlsSkipVerify: true, ...options });
  beforeEach(async () => {
    secure = createSecureServer(SELF_SIGNED, (request, response) => {
      seen.push(request);
      response.end(`${request.httpVersion} ${String(request.headers['x-key'])}`);
    });
    await once(secure.listen(0, '127.0.0.1'), 'listening');
    ({ port } = secure.address());
  });
  afterEach(() => new Promise((closed) => secure.close(closed)));

  test('headers are sent as in HTTP/1, without those of the connection, and credentials are masked', async () => {
    const header = { 'X-Key': ['of-header'], 'X-Team': ['Łódź'], 'User-Agent': ['a', 'b'], 'Keep-Alive': ['1'] };
    expect((await ask({ header, method: 'post' })).output).toMatch(/: 200 OK Output: 2.0 \*\*\*$/);
    expect(seen[0].headers).toMatchObject({
      ...{ ':method': 'POST', ':scheme': 'https', ':authority': `127.0.0.1:${port}`, 'content-length': '0' },
      'x-team': Buffer.from('Łódź').toString('latin1'),
    });
  });

  test('a header cannot replace the path that the guard has seen', async () => {
    const header = { ':path': ['/v1/agent/check/register'] };
    const { status } = await ask({ header, method: 'PUT', guard: async (host) => host });
    expect([status, seen]).toEqual(['critical', []]);
  });

  test('a host outside is asked through a tunnel of the proxy, unless the check has a guard', async () => {
    const tunnels = [];
    server.on('connect', ({ url }, socket) => {
      tunnels.push(url);
      socket.write('HTTP/1.1 200 OK\r\n\r\n');
      socket
        .on('error', () => undefined)
        .pipe(connect(port, '127.0.0.1').on('error', () => undefined))
        .pipe(socket);
    });
    process.env['HTTPS_PROXY'] = base;
    const url = `https://web.example:${port}/`;
    const results = [await ask({ url }), await ask({ url, guard: async () => '127.0.0.1' })];
    delete process.env['HTTPS_PROXY'];
    expect(results.map(({ status }) => status)).toEqual(['passing', 'passing']);
    expect(tunnels).toEqual([`web.example:${port}`]);
  });
});
