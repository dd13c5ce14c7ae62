import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readWatchPlan, type WatchPlan } from '@tribune/config';
import type { PlainObject } from '@tribune/formats/hcl';
import { eventually, RecordingLogger } from '@tribune/testkit';
import { systemClock } from '@tribune/platform';
import { WatchRunner } from './watch-runner';

const plan = (entry: PlainObject): WatchPlan =>
  readWatchPlan(entry, (key, message) => {
    throw new Error(`${key}: ${message}`);
  })!;

async function listen(handle: (request: IncomingMessage, response: ServerResponse) => void): Promise<Server> {
  const server = createServer(handle).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return server;
}
const portOf = (server: Server): number => (server.address() as AddressInfo).port;

/** An HTTP API that gives these answers to questions with these indexes, and lets all others wait. */
async function api(
  answers: Record<string, { index: string; body: string }>,
): Promise<{ server: Server; asked: string[] }> {
  const asked: string[] = [];
  const server = await listen((request, response) => {
    const url = new URL(request.url!, 'http://x');
    asked.push(request.url!);
    const answer = answers[url.searchParams.get('index') ?? ''];
    if (answer) response.writeHead(200, { 'X-Consul-Index': answer.index }).end(answer.body);
  });
  return { server, asked };
}

async function watching(
  entry: PlainObject,
  answers: Parameters<typeof api>[0],
  use: (asked: string[]) => Promise<void>,
  clock = systemClock,
): Promise<void> {
  const { server, asked } = await api(answers);
  const runner = new WatchRunner([plan(entry)], {
    api: () => ({ host: '127.0.0.1', port: portOf(server) }),
    clock,
    logger: new RecordingLogger(),
  });
  await runner.start();
  try {
    await use(asked);
  } finally {
    await runner.stop();
    server.closeAllConnections();
    server.close();
  }
}

test('an HTTP handler gets each change once, with its index', async () => {
  const calls: [string, string][] = [];
  let twice: () => void;
  const done = new Promise<void>((resolve) => (twice = resolve));
  const handler = await listen((request, response) => {
    let body = '';
    request.on('data', (chunk) => (body += chunk));
    request.on('end', () => {
      calls.push([String(request.headers['x-consul-index']), body]);
      response.end();
      if (calls.length === 2) twice();
    });
  });
  const answers = {
    '': { index: '5', body: '{"a":[]}' },
    '5': { index: '6', body: '{"a":[]}' },
    '6': { index: '7', body: '{"b":[]}' },
  };
  const entry = {
    type: 'services',
    datacenter: 'dc1',
    http_handler_config: { path: `http://127.0.0.1:${portOf(handler)}/` },
  };
  await watching(entry, answers, async (asked) => {
    await done;
    expect(calls).toEqual([
      ['5', '{"a":[]}\n'],
      ['7', '{"b":[]}\n'],
    ]);
    expect(asked.slice(0, 2)).toEqual(['/v1/catalog/services?dc=dc1', '/v1/catalog/services?dc=dc1&index=5']);
  });
  handler.close();
});

test.each([
  ['is not listening', undefined, ['5', '6']],
  ['is behind a proxy that responds with 503', 503, ['5', '5', '6']],
  ['fails by itself', 500, ['5', '6']],
])('an HTTP handler that %s gets each change once', async (_, status, indexes) => {
  const calls = [];
  const handler = await listen((request, response) => {
    calls.push(request.headers['x-consul-index']);
    response.writeHead((calls.length === 1 && status) || 200).end();
  });
  const port = portOf(handler);
  if (!status) await once(handler.close(), 'close');
  const setTimer = (_ms, run) => {
    if (!handler.listening) handler.listen(port, '127.0.0.1');
    return systemClock.setTimer(10, run);
  };
  const entry = { type: 'event', http_handler_config: { path: `http://127.0.0.1:${port}/` } };
  const answers = { '': { index: '5', body: '[{"ID":"a"}]' }, '5': { index: '6', body: '[{"ID":"a"},{"ID":"b"}]' } };
  await watching(entry, answers, () => eventually(() => calls.includes('6')), { ...systemClock, setTimer });
  expect(calls).toEqual(indexes);
  handler.close();
});

test('an HTTP handler whose proxy has given up learns that the change was reverted', async () => {
  const answers = { '': { index: '5', body: '{}' }, '5': { index: '6', body: '{"web":[]}' } };
  const calls = [];
  const handler = await listen((request, response) => {
    calls.push(request.headers['x-consul-index']);
    if (calls.length === 2) answers['5'] = { index: '7', body: '{}' };
    response.writeHead(calls.length === 2 ? 504 : 200).end();
  });
  const entry = { type: 'services', http_handler_config: { path: `http://127.0.0.1:${portOf(handler)}/` } };
  const clock = { ...systemClock, setTimer: (_ms, run) => systemClock.setTimer(10, run) };
  await watching(entry, answers, (asked) => eventually(() => asked.at(-1)?.endsWith('index=7')), clock);
  expect(calls).toEqual(['5', '6', '7']);
  handler.close();
});

test('a handler gets the length of what it is sent with any method', async () => {
  let called: (request: IncomingMessage) => void;
  const call = new Promise<IncomingMessage>((resolve) => (called = resolve));
  const handler = await listen((request, response) => {
    called(request);
    response.end();
  });
  const path = `http://127.0.0.1:${portOf(handler)}/`;
  const entry = { type: 'nodes', http_handler_config: { path, method: 'DELETE', header: { 'X-Team': ['Łódź'] } } };
  await watching(entry, { '': { index: '5', body: '[]' } }, async () => {
    const { method, headers } = await call;
    const team = Buffer.from('Łódź').toString('latin1');
    expect([method, headers['content-length'], headers['x-team']]).toEqual(['DELETE', '3', team]);
  });
  handler.close();
});

test('a script gets the value on one line of standard input, with exact numbers, and the index in its environment', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'watch-'));
  const file = join(folder, 'out');
  const answers = {
    '': { index: '9', body: '[\n    {\n        "Key": "a b\\" c",\n        "Flags": 18446744073709551615\n    }\n]\n' },
  };
  const entry = {
    type: 'key',
    key: 'a/b',
    handler: `cat > ${file}.part; echo $CONSUL_INDEX >> ${file}.part; mv ${file}.part ${file}`,
  };
  const read = (): string => {
    try {
      return readFileSync(file, 'utf8');
    } catch {
      return '';
    }
  };
  await watching(entry, answers, async (asked) => {
    await eventually(() => read() !== '');
    expect(read()).toBe('{"Key":"a b\\" c","Flags":18446744073709551615,"Session":""}\n9\n');
    expect(asked[0]).toBe('/v1/kv/a/b');
  });
  rmSync(folder, { recursive: true });
});

test.each<[PlainObject, string]>([
  [{ type: 'keyprefix', prefix: 'a b/' }, '/v1/kv/a%20b/?recurse='],
  [{ type: 'nodes' }, '/v1/catalog/nodes'],
  [
    { type: 'service', service: 'web', tag: ['x', 'y'], passingonly: true },
    '/v1/health/service/web?tag=x&tag=y&passing=1',
  ],
  [{ type: 'checks' }, '/v1/health/state/any'],
  [{ type: 'checks', state: 'critical' }, '/v1/health/state/critical'],
  [{ type: 'checks', service: 'web' }, '/v1/health/checks/web'],
  [{ type: 'event', name: 'deploy' }, '/v1/event/list?name=deploy'],
])('%j asks %s', (entry, path) => expect(plan({ ...entry, args: ['x'] }).path).toBe(path));
