import * as cloud from '@tribune/cloud';
import type { JoinPlan } from '@tribune/config';
import { seededRandom } from '@tribune/platform';
import { RecordingLogger, SimClock } from '@tribune/testkit';
import { joinPool, rejoinPool } from './join';

jest.mock('@tribune/cloud', () => ({ ...jest.requireActual('@tribune/cloud'), discover: jest.fn() }));
const discover = jest.mocked(cloud.discover);
beforeEach(() => void discover.mockReset());

const QUERY = 'provider=digitalocean tag_name=server api_token=hush';

const plan = (given: Partial<JoinPlan>): JoinPlan => ({
  addresses: [],
  intervalMs: 1000,
  attemptsMax: 0,
  ...given,
});

/** A pool in which the n-th attempt finds `found[n]` members. */
function pool(...found: number[]) {
  const tried: (readonly string[])[] = [];
  const clock = new SimClock();
  const membership = {
    async join(_: string, addresses: readonly string[]) {
      const joined = found[tried.length] ?? 0;
      tried.push(addresses);
      return { joined, errors: joined > 0 ? [] : ['connection refused'] };
    },
  };
  const joined = jest.fn();
  const own = { host: '10.0.0.1', port: 8301 };
  return { tried, clock, joined, collaborators: { membership, clock, logger: new RecordingLogger(), own, joined } };
}

test('retries at the interval until one address answers', async () => {
  const { tried, clock, collaborators } = pool(0, 0, 2);
  const outcome = joinPool('lan', plan({ addresses: ['a', 'b'] }), collaborators, new AbortController().signal);
  await clock.elapse(1999);
  expect(tried).toHaveLength(2);
  await clock.elapse(1);
  expect(await outcome).toBeUndefined();
  expect(tried).toHaveLength(3);
});

test('stops after retry_max attempts', async () => {
  const { clock, collaborators } = pool();
  const outcome = joinPool(
    'lan',
    plan({ addresses: ['a'], attemptsMax: 2 }),
    collaborators,
    new AbortController().signal,
  );
  await clock.elapse(5000);
  expect(await outcome).toBe('max join retry exhausted (lan), exiting');
});

test('does not count joining itself, but reports it as Consul does', async () => {
  const { tried, joined, clock, collaborators } = pool(0, 1);
  const addresses = ['10.0.0.1', '10.0.0.1:8301', '10.0.0.2:8301', '10.0.0.1:9'];
  const outcome = joinPool('lan', plan({ addresses }), collaborators, new AbortController().signal);
  expect(joined).toHaveBeenCalledTimes(1);
  await clock.elapse(1000);
  expect(await outcome).toBeUndefined();
  expect(tried).toEqual([
    ['10.0.0.2:8301', '10.0.0.1:9'],
    ['10.0.0.2:8301', '10.0.0.1:9'],
  ]);
  expect(joined).toHaveBeenCalledTimes(1);
});

test('reports nothing when there is nothing to join', async () => {
  const { joined, collaborators } = pool();
  expect(await joinPool('lan', plan({}), collaborators, new AbortController().signal)).toBeUndefined();
  expect(joined).not.toHaveBeenCalled();
});

test('a query that fails is logged without its secret, and other addresses are still joined', async () => {
  const { tried, collaborators } = pool(1);
  discover.mockRejectedValue(new Error('401'));
  expect(
    await joinPool('lan', plan({ addresses: [QUERY, 'a'] }), collaborators, new AbortController().signal),
  ).toBeUndefined();
  expect(tried).toEqual([['a']]);
  expect(collaborators.logger.records[0]).toMatchObject({
    message: 'Cannot discover address',
    fields: { query: 'provider=digitalocean tag_name=server api_token=hidden', error: '401' },
  });
});

test('each attempt asks again, less often while the cloud refuses, and an empty result is no success', async () => {
  const { tried, clock, joined, collaborators } = pool(1);
  discover.mockRejectedValue(new Error('429'));
  const outcome = joinPool('lan', plan({ addresses: [QUERY] }), collaborators, new AbortController().signal);
  await clock.elapse(22_500);
  expect(discover).toHaveBeenCalledTimes(5);
  discover.mockResolvedValueOnce([]).mockResolvedValue(['10.0.0.1', '10.0.0.2']);
  await clock.elapse(1_000);
  expect(joined).not.toHaveBeenCalled();
  await clock.elapse(8_000);
  expect([await outcome, tried]).toEqual([undefined, [['10.0.0.2']]]);
  expect(joined).toHaveBeenCalledTimes(1);
});

test('an agent asks again only while no server is alive', async () => {
  const { tried, clock, collaborators } = pool(1);
  const member = (name, tags) => ({
    name,
    address: '10.0.0.2',
    port: 8301,
    status: 'alive',
    tags: { dc: 'dc1', ...tags },
  });
  const [own, server] = [member('own', { role: 'node' }), member('s1', { role: 'consul', port: '8300', id: 's1' })];
  const membership = { ...collaborators.membership, localMember: async () => own, members: async () => [own, server] };
  const stopping = new AbortController();
  discover.mockResolvedValue(['10.0.0.3']);
  const ended = rejoinPool(
    'lan',
    plan({ addresses: [QUERY] }),
    { ...collaborators, membership, random: seededRandom(1) },
    stopping.signal,
  );
  await clock.elapse(60_000);
  expect(discover).not.toHaveBeenCalled();
  server.status = 'failed';
  await clock.elapse(7_500);
  expect(tried[0]).toEqual(['10.0.0.3']);
  stopping.abort();
  await ended;
});

test('a stop ends the attempts', async () => {
  const { clock, tried, collaborators } = pool();
  const stopping = new AbortController();
  const outcome = joinPool('lan', plan({ addresses: ['a'] }), collaborators, stopping.signal);
  await clock.elapse(500);
  stopping.abort();
  expect(await outcome).toBeUndefined();
  expect(tried).toHaveLength(1);
});
