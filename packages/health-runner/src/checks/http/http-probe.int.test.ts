import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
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

test.each([
  [200, 'passing'],
  [204, 'passing'],
  [299, 'passing'],
  [304, 'critical'],
  [404, 'critical'],
  [429, 'warning'],
  [503, 'critical'],
])('status %d is %s', async (status, expected) => {
  answer = (_request, response) => response.writeHead(status).end();
  expect((await run()).status).toBe(expected);
});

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

test('an endless body is truncated and the connection closed', async () => {
  const dropped = new Promise<void>((resolve) => {
    answer = (_request, response) => {
      const more = (): void => {
        while (response.write(Buffer.alloc(64 << 10, 'x')));
      };
      response.on('drain', more).on('close', resolve);
      more();
    };
  });
  const { status, output } = await run({ outputBytesMax: 100 });
  await dropped;
  expect([status, output]).toEqual(['passing', `HTTP GET ${base}/: 200 OK Output: ${'x'.repeat(100)}`]);
});

test('at most ten requests are sent', async () => {
  answer = ({ url }, response) => {
    const left = Number(url!.slice(1));
    if (left > 0) response.writeHead(302, { location: `/${left - 1}` });
    response.end('end');
  };
  expect((await run({ url: `${base}/9` })).output).toBe(`HTTP GET ${base}/9: 200 OK Output: end`);
  expect(await run({ url: `${base}/10` })).toEqual({
    status: 'critical',
    output: `Get "${base}/10": stopped after 10 redirects`,
  });
});

test('with redirects disabled the redirect itself is the answer', async () => {
  answer = (_request, response) => response.writeHead(302, { location: '/elsewhere' }).end();
  expect((await run({ disableRedirects: true })).status).toBe('critical');
  expect(seen.length).toBe(1);
});

test('a redirect to another scheme is refused', async () => {
  answer = (_request, response) => response.writeHead(302, { location: 'file:///etc/passwd' }).end();
  expect((await run()).output).toBe(`Get "${base}/": unsupported protocol scheme "file"`);
});

test('credentials are not sent to another host after a redirect', async () => {
  answer = ({ headers, url }, response) => {
    if (url === '/') response.writeHead(302, { location: `${base.replace('127.0.0.1', 'localhost')}/next` }).end();
    else response.end(String(headers.authorization));
  };
  const { output } = await run({ header: { Authorization: ['Bearer secret'] } });
  expect(output).toMatch(/Output: undefined$|connection refused$/);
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

test('a stopped check closes its connection', async () => {
  const stop = new AbortController();
  const gone = new Promise<void>((resolve) => {
    answer = (request) => {
      request.socket.once('close', () => resolve());
      stop.abort();
    };
  });
  await httpProbe({ ...DEFAULTS, url: `${base}/` }).run(stop.signal);
  await gone;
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

  test('a matching body does not make up for the status', async () => {
    answer = (_request, response) => response.writeHead(500).end('fine');
    expect((await run({ expectedBody: 'fine' })).status).toBe('critical');
  });

  test('the pattern is searched beyond the output, but only in the first 16 KiB of an endless body', async () => {
    answer = (_request, response) => void response.write(`${'.'.repeat(16_000)}early${'.'.repeat(1_000)}late`);
    expect(await run({ expectedBody: 'early', outputBytesMax: 3 })).toEqual({
      status: 'passing',
      output: `HTTP GET ${base}/: 200 OK Output: ...`,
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
