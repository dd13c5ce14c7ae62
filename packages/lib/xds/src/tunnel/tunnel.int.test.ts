import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Duplex } from 'node:stream';
import { systemClock } from '@tribune/platform';
import { eventually } from '@tribune/testkit';
import { TunnelClient, type EnvoyCall } from './tunnel-client';
import { tunnelServer } from './tunnel-server';

const directory = mkdtempSync(join(tmpdir(), 'tunnel-'));
const path = join(directory, 't.sock');
afterAll(() => rmSync(directory, { recursive: true }));

let client: TunnelClient;
let server: ReturnType<typeof tunnelServer>;
let closed: string[];
let ready: Promise<void>;

beforeEach(() => {
  ready = Promise.resolve();
  const ended: string[] = (closed = []);
  client = new TunnelClient(() => path, systemClock);
  server = tunnelServer(
    path,
    (call) => ({
      receive(request) {
        const text = request.toString();
        if (text === 'unreadable') throw new Error('no protobuf');
        if (text === 'refuse') return call.end({ code: 7, details: `not ${call.token}` });
        call.write(Buffer.from(`${call.agentNode} ${text}`));
      },
      close: () => void ended.push(call.token),
    }),
    () => ready,
  );
});
afterEach(async () => {
  client.close();
  await server.stop();
});

function open(token: string, first: string, { reads = true } = {}) {
  const seen = { responses: [] as string[], errors: [] as unknown[] };
  const call = new Duplex({
    objectMode: true,
    read: () => undefined,
    write(response: Buffer, _, done) {
      seen.responses.push(response.toString());
      if (reads) done();
    },
  });
  call.on('error', (error) => seen.errors.push(error));
  client.open(call as unknown as EnvoyCall, { token, agentNode: `node-${token}` }, Buffer.from(first));
  return { ...seen, call };
}

test('streams wait for the worker, and each gets its own responses in order, also large ones', async () => {
  const large = 'x'.repeat(300_000);
  const streams = Array.from({ length: 200 }, (_, i) => open(String(i), 'first'));
  for (const [i, { call }] of streams.entries()) call.push(Buffer.from(i % 50 === 0 ? large : 'second'));
  await new Promise((resolve) => setTimeout(resolve, 100));
  await server.start();
  await eventually('all responses', async () => streams.every(({ responses }) => responses.length === 2));
  for (const [i, { responses }] of streams.entries())
    expect(responses).toEqual([`node-${i} first`, `node-${i} ${i % 50 === 0 ? large : 'second'}`]);
});

test('streams wait until the worker has its copy of the state', async () => {
  let becomeReady = (): void => undefined;
  ready = new Promise((resolve) => (becomeReady = resolve));
  await server.start();
  const { responses } = open('a', 'hello');
  await new Promise((resolve) => setTimeout(resolve, 100));
  expect(responses).toEqual([]);
  becomeReady();
  await eventually('a response', async () => responses.length === 1);
});

test('the end of a stream reaches the other side, and leaves the others open', async () => {
  await server.start();
  const [refused, unreadable, gone] = [open('a', 'refuse'), open('b', 'unreadable'), open('c', 'hello')];
  open('d', 'hello');
  gone.call.destroy();
  await eventually('three ends', async () => closed.length === 3 && client.streams === 1);
  expect(refused.errors).toEqual([{ code: 7, details: 'not a' }]);
  expect(unreadable.errors).toEqual([{ code: 13, details: 'the request cannot be read: no protobuf' }]);
  expect(closed.sort()).toEqual(['a', 'b', 'c']);
});

test('streams end when the worker does, and new ones reach its successor', async () => {
  await server.start();
  const old = open('a', 'hello');
  await eventually('a response', async () => old.responses.length === 1);
  await server.stop();
  await eventually('the end', async () => old.errors.length === 1);
  expect(old.errors).toMatchObject([{ code: 14 }]);
  const next = open('b', 'again');
  await server.start();
  await eventually('a response', async () => next.responses.length === 1);
});

test('a client that does not read its responses is disconnected', async () => {
  await server.start();
  const { call, errors } = open('a', 'hello', { reads: false });
  for (let i = 0; i < 100; i++) call.push(Buffer.from('more'));
  await eventually('the end', async () => closed.length === 1);
  expect(errors).toMatchObject([{ code: 8 }]);
});
