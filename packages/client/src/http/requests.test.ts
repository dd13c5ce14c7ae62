import { createServer, type RequestListener, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { settingsFrom, type TribuneOptions } from '../settings';
import { follow } from '../transport/follow';
import { retried } from '../transport/retry';
import { blockingQueries } from './blocking-queries';
import { Requests } from './requests';

const servers: Server[] = [];
afterEach(() => {
  for (const server of servers.splice(0)) server.close().closeAllConnections();
});

/** The address of a server, and the requests that it got. */
async function serve(listener: RequestListener): Promise<{ address: string; requests: string[] }> {
  const requests: string[] = [];
  const server = createServer((request, response) => {
    requests.push(`${request.method} ${request.url}`);
    listener(request, response);
  });
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return { address: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, requests };
}

/** Returns requests as the client makes them: with retries, or as a watch. */
function transportTo(address: string | string[], options: TribuneOptions = {}) {
  const settings = settingsFrom({ address, timeoutMs: Infinity, ...options }, {});
  const requests = new Requests(settings);
  return {
    send: (path, request: { method?: 'PUT'; signal?: AbortSignal } = {}) =>
      retried(settings, () => requests.send(path, request), { isRepeatable: !request.method, signal: request.signal }),
    watch: (read, signal?: AbortSignal) => follow(settings, blockingQueries(requests, '/', { signal }, read), signal),
  };
}
const answer =
  (status: number, body: string): RequestListener =>
  (_, response) =>
    void response.writeHead(status, { 'X-Consul-Index': '5' }).end(body);
/** Takes the request and then breaks the connection. */
const breakOff: RequestListener = (request) => void request.socket.destroy();
/** Nobody listens there. */
const NOWHERE = 'http://127.0.0.1:2';

test('the next address is used when one does not answer, also from then on', async () => {
  const { address, requests } = await serve(answer(200, '"x"'));
  const broken = await serve(breakOff);
  const transport = transportTo([NOWHERE, broken.address, address]);
  expect((await transport.send('/a')).json()).toBe('x');
  expect((await transport.send('/b')).json()).toBe('x');
  expect(broken.requests).toEqual(['GET /a']);
  expect(requests).toEqual(['GET /a', 'GET /b']);
});

test('an address that never answers leaves time for the next', async () => {
  // The clock that ends a call stands still here, and only the limit of each address passes.
  const clock = jest.spyOn(performance, 'now').mockReturnValue(0);
  const limits = jest.spyOn(globalThis, 'setTimeout');
  const silence = ({ signal }: RequestInit): Promise<never> =>
    new Promise((_, reject) => signal!.addEventListener('abort', reject));
  const fetch = (url: string, init: RequestInit) =>
    url.startsWith(NOWHERE) ? silence(init) : Promise.resolve(new Response('1'));
  try {
    expect((await transportTo([NOWHERE, 'http://127.0.0.1:3'], { timeoutMs: 100, fetch }).send('/')).json()).toBe(1);
    expect(limits).toHaveBeenCalledWith(expect.any(Function), 50);
  } finally {
    for (const spy of [clock, limits]) spy.mockRestore();
  }
});

test('a time limit can be longer than timers allow', async () => {
  const { address } = await serve((...call) => void setTimeout(() => answer(200, '1')(...call), 50));
  expect((await transportTo(address, { timeoutMs: Infinity }).send('/')).json()).toBe(1);
});

test('of many calls, few are sent at the same time, and who no longer waits is not sent', async () => {
  let [active, most] = [0, 0];
  const { address, requests } = await serve((...call) => {
    most = Math.max(most, (active += 1));
    setTimeout(() => answer(200, '1')(...call), 5);
    call[1].once('close', () => (active -= 1));
  });
  const transport = transportTo(address);
  const calls = Array.from({ length: 300 }, () => transport.send('/'));
  const ending = new AbortController();
  const late = transport.send('/late', { signal: ending.signal });
  ending.abort(new Error('enough'));
  await expect(late).rejects.toThrow('enough');
  await Promise.all(calls);
  expect(most).toBeLessThanOrEqual(64);
  expect(requests).not.toContain('GET /late');
});

test('a change that may have been made is not repeated', async () => {
  const broken = await serve(breakOff);
  const { address, requests } = await serve(answer(200, 'true'));
  const transport = transportTo([broken.address, address]);
  await expect(transport.send('/', { method: 'PUT' })).rejects.toMatchObject({ code: 'INTERRUPTED' });
  expect(requests).toEqual([]);
});

test.each([
  ['connect', 2],
  ['read', 1],
])('a host that is unreachable during %s gets a change %i times', async (syscall, count) => {
  const cause = Object.assign(new Error('unreachable'), { code: 'EHOSTUNREACH', syscall });
  const fetch = jest
    .fn()
    .mockRejectedValueOnce(new TypeError('fetch failed', { cause }))
    .mockResolvedValue(new Response());
  await transportTo([NOWHERE, NOWHERE], { fetch })
    .send('/', { method: 'PUT' })
    .catch(() => undefined);
  expect(fetch).toHaveBeenCalledTimes(count);
});

test('a change that nobody has got is repeated', async () => {
  const { address, requests } = await serve(answer(200, 'true'));
  await transportTo([NOWHERE, address]).send('/', { method: 'PUT' });
  expect(requests).toEqual(['PUT /']);
});

test('a call ends with the last error when its time is over', async () => {
  // On a busy machine, a real refusal can take longer than the limit.
  const refused = await fetch(NOWHERE).catch((error: unknown) => error);
  await expect(
    transportTo(NOWHERE, { timeoutMs: 300, fetch: () => Promise.reject(refused) }).send('/'),
  ).rejects.toMatchObject({
    code: 'UNREACHABLE',
    message: `No answer from ${NOWHERE}: ECONNREFUSED`,
  });
});

test('what a server refuses is not tried elsewhere', async () => {
  const { address, requests } = await serve(answer(403, 'Permission denied'));
  const failure = { code: 'FORBIDDEN', status: 403, message: 'Permission denied' };
  await expect(transportTo([address, NOWHERE]).send('/')).rejects.toMatchObject(failure);
  expect(requests).toHaveLength(1);
});

test('a watch continues after errors, and tells only what has changed', async () => {
  const answers = [
    answer(200, '1'),
    breakOff,
    answer(500, 'no'),
    answer(200, '1'),
    answer(403, 'no'),
    answer(200, '2'),
  ];
  const { address, requests } = await serve((...call) =>
    answers[Math.min(requests.length, answers.length) - 1]!(...call),
  );
  const warnings: Error[] = [];
  const transport = transportTo(address, { onWarning: (error) => warnings.push(error) });
  const values: unknown[] = [];
  for await (const value of transport.watch((one) => one.json())) if (values.push(value) === 2) break;
  expect(values).toEqual([1, 2]);
  expect(warnings).toMatchObject([{ code: 'INTERRUPTED' }, { status: 500 }, { code: 'FORBIDDEN' }]);
  // After an error, the first query does not wait, because the index can be another one.
  const waiting = 'GET /?index=5&wait=60000ms';
  expect(requests).toEqual(['GET /', waiting, 'GET /', 'GET /', waiting, 'GET /']);
});

test('a watch whose first request is refused is an error', async () => {
  const { address } = await serve(answer(403, 'Permission denied'));
  await expect(transportTo(address).watch(String).next()).rejects.toMatchObject({ code: 'FORBIDDEN' });
});

test('a server that never waits gets ten requests per second at most', async () => {
  const { address, requests } = await serve(answer(200, '1'));
  const signal = AbortSignal.timeout(550);
  for await (const _ of transportTo(address).watch(String, signal));
  expect(requests.length).toBeLessThanOrEqual(6);
});
