// The largest value is written over every interface. Streams, snapshots and large reads are sent to fast and slow readers.
import { hash, randomBytes } from 'node:crypto';
import { eventually } from '@tribune/testkit';
import {
  checkLargeReads,
  checkLargeSnapshots,
  checkLargeStreams,
  checkOtherLargeReads,
} from './checks/large-responses';
import { writePaths } from './checks/write-paths';
import { MANAGEMENT } from './fixture/cluster';
import { DEFAULT } from './fixture/tenants';
import { World } from './fixture/world';
import { WRITE_SAMPLES } from './operations/http-writes';
import { ROUTES } from './operations/routes';
import { HttpConnections } from './transports/http';

/** The default is above the size of an ordinary log entry. `TRIBUNE_VALUE_MIB=16` tests the maximum, which takes minutes. */
const LARGEST = Number(process.env.TRIBUNE_VALUE_MIB ?? 2) << 20;
const SETTINGS = { limits: { kv_max_value_size: LARGEST, txn_max_req_len: 2 * LARGEST } };

const world = new World();
const { cluster } = world;
const http = new HttpConnections();

jest.setTimeout(300_000);
beforeAll(() => world.start(SETTINGS, SETTINGS));
afterAll(() => {
  http.close();
  return world.stop();
});

const newValue = (): string => randomBytes(LARGEST / 2).toString('hex');
const digest = (value: string | Buffer): string => hash('sha1', value);
const manage = (line: string, body?: unknown) => cluster.manage(line, body, cluster.client);

async function expectValue(key: string, value: string, query = '', agent = cluster.client): Promise<void> {
  const { status, bytes } = await cluster.send(`GET /v1/kv/${key}?raw${query}`, undefined, agent);
  expect([status, digest(bytes)]).toEqual([200, digest(value)]);
}

async function write(key: string, value: string): Promise<string> {
  await manage(`PUT /v1/kv/${key}`, value);
  return String((await cluster.send(`GET /v1/kv/${key}?keys`)).headers['x-consul-index']);
}

async function mentions({ body }: Response, word: string): Promise<boolean> {
  let tail = '';
  for await (const chunk of body!) {
    tail = tail.slice(-word.length) + Buffer.from(chunk).toString();
    if (tail.includes(word)) return true;
  }
  return false;
}

test.each(['PUT /v1/kv/{key}', 'PUT /v1/txn'])('%s stores the largest value over every interface', async (name) => {
  const paths = writePaths(
    world,
    http,
    ROUTES.find((route) => route.name === name)!,
    WRITE_SAMPLES[name]!,
    DEFAULT,
  );
  // The last path of each interface has the most hops.
  for (const path of new Map(paths.map((one) => [one.operation, one])).values()) {
    const subject = world.newSubject(DEFAULT, path.agent);
    await subject.manage(`PUT /v1/kv/${subject.name}`, 'before');
    subject.value = newValue();
    const { status, body } = await path.send(subject, world.of(DEFAULT).team, 0);
    expect(`${path.operation}: ${status} ${body.slice(0, 200)}`).toContain(': 200');
    await expectValue(subject.name, subject.value);
    await manage(`DELETE /v1/kv/${subject.name}`);
  }
});

test("one more byte gets Consul's 413", async () => {
  const KV = { Verb: 'set', Key: 'more', Value: Buffer.alloc(LARGEST + 1).toString('base64') };
  const { status, body } = await cluster.send('PUT /v1/txn', [{ KV }], cluster.client);
  expect([status, body]).toEqual([413, `Value for key "more" is too large (${LARGEST + 1} > ${LARGEST} bytes)`]);
});

test('a blocking query and an event stream see it, the history keeps it, and an undo brings it back', async () => {
  const value = newValue();
  const index = await write('state', 'small');
  const headers = { 'X-Consul-Token': MANAGEMENT };
  const events = await fetch(`http://127.0.0.1:${cluster.client.ports.http}/v1/watch?topic=kv:state`, { headers });
  // An agent ends a stream that nobody reads.
  const isSeen = mentions(events, 'state-done');
  const [revision] = await Promise.all([write('state', value), expectValue('state', value, `&index=${index}`)]);
  await write('state-done', 'yes');
  expect(await isSeen).toBe(true);
  const overwritten = await write('state', newValue());
  await expectValue('state', value, `&revision=${revision}`);
  await manage(`PUT /v1/kv/state?undo=${overwritten}`);
  await expectValue('state', value);
  await manage('DELETE /v1/kv/state');
});

describe('after streams of several MiB have arrived whole on every path, for fast and slow readers', () => {
  const LIMIT_MS = 900_000;
  beforeAll(async () => {
    await cluster.addSecondary();
    await checkLargeStreams(world, http);
  }, LIMIT_MS);

  test('so do snapshots', () => checkLargeSnapshots(world, http), LIMIT_MS);

  test.each([
    ['HTTP', checkLargeReads, ['GET /v1/kv/{key}?recurse', 'GET /v1/health/service/{service}']],
    ["gRPC and Consul's RPC", checkOtherLargeReads, ['tribune.kv.v1.KV/List', 'KVS.List']],
  ])(
    'so do the large reads over %s',
    async (_, check, known) => {
      expect(await check(world, http)).toEqual(expect.arrayContaining(known));
    },
    LIMIT_MS,
  );
});

test('a snapshot restores it, also for a server that was down meanwhile', async () => {
  const absent = cluster.servers[2]!;
  const value = newValue();
  await write('saved', value);
  const snapshot = await cluster.save();
  await write('saved', 'small');
  await cluster.processOf(absent).process.stop('SIGKILL');
  await cluster.manage('PUT /v1/snapshot', snapshot);
  await cluster.manage('PUT /v1/kv/restored', 'yes');
  cluster.processOf(absent).start();
  await eventually('the server has caught up', () => cluster.manage('GET /v1/kv/restored?stale', undefined, absent));
  await expectValue('saved', value, '&stale', absent);
});
