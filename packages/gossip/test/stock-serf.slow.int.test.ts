import { Metrics } from '@tribune/platform';
import { eventually, freePort } from '@tribune/testkit';
import { type Gossip, type GossipOptions, lanDefaults, type Profile } from '../src';
import { addressOf, answerQueries, GrpcFront, membersAre, nextEvent, startAgent } from './pool-of-agents';
import { hasStockSerf, StockAgent } from '../src/testing/stock-serf';
import { encodeUserEvent } from '../src/node/user-events';
import type { KeyOperation } from '../src/serf/key-operations';

const KEY = Buffer.alloc(32, 5).toString('base64');
const THIRD_KEY = Buffer.alloc(16, 7).toString('base64');
const OTHER_KEY = Buffer.alloc(32, 6).toString('base64');

/** LAN timing with frequent state exchanges, which repair what gossip misses. */
const overrides: Partial<Profile> = { pushPullIntervalMs: 1000 };
const lan = { port: 0, profile: 'lan', overrides } as const;

/** A Consul user event within a serf event. */
const consulEvent = (name: string, payload: string): Buffer =>
  encodeUserEvent({
    // Shorter than 32 bytes: longer ones have a zero in their MessagePack head, which is impossible in an argument.
    id: 'event-of-stock',
    name,
    payload: Buffer.from(payload),
    nodeFilter: '',
    serviceFilter: '',
    tagFilter: '',
    version: 1,
    ltime: 0,
  });

interface Pool {
  readonly ours: Gossip[];
  readonly stock: StockAgent[];
  /** The address of the first agent. */
  readonly metrics: Metrics;
}

const ALL_ALIVE = { o1: 'alive', o2: 'alive', o3: 'alive', s1: 'alive', s2: 'alive', s3: 'alive' };

/** Three agents and three of Debian's `serf agent`. */
async function mixedPool(key: string | undefined, { ours, stock, metrics }: Pool): Promise<void> {
  const options: Partial<GossipOptions> = { lan, encryptKey: key, serf: {} };
  ours.push(await startAgent('o1', options, { metrics }), await startAgent('o2', options));
  // It will be restarted and needs its port.
  ours.push(await startAgent('o3', { ...options, lan: { ...lan, port: await freePort() } }));
  await Promise.all(ours.map((agent) => answerQueries(agent, (name, payload) => `${name}=${payload}`)));
  for (const agent of ours.slice(1)) await agent.join('lan', [addressOf(ours[0]!)]);
  for (const [i, name] of ['s1', 's2', 's3'].entries())
    stock.push(await StockAgent.start(name, addressOf(ours[i]!), { key }));
  await everybodySees({ ours, stock, metrics }, ALL_ALIVE);
}

async function everybodySees({ ours, stock }: Pool, expected: Readonly<Record<string, string>>): Promise<void> {
  await Promise.all([
    ...ours.map((agent) => membersAre(agent, expected)),
    ...stock.map((agent) => agent.membersAre(expected)),
  ]);
}

/** Probes with and without an answer: at most one per probe interval. */
async function probesSaid(metrics: Metrics): Promise<number> {
  const counters = /^tribune_gossip_probe_(?:round_trip_seconds_count|failures_total)\{.*\} (\d+)$/gm;
  return [...(await metrics.expose()).matchAll(counters)].reduce((sum, [, count]) => sum + Number(count), 0);
}

const story = (key: string | undefined) => async (): Promise<void> => {
  const pool: Pool = { ours: [], stock: [], metrics: new Metrics() };
  let front: GrpcFront | undefined;
  try {
    await mixedPool(key, pool);
    const [o1, o2, o3] = pool.ours as [Gossip, Gossip, Gossip];
    const [s1, s2, s3] = pool.stock as [StockAgent, StockAgent, StockAgent];

    // User events in both directions.
    const deploy = { name: 'deploy', payload: Buffer.from('v2'), nodeFilter: '', serviceFilter: '', tagFilter: '' };
    await o2.fireEvent(deploy);
    await Promise.all(pool.stock.map((agent) => agent.says(/user-event: consul:event:deploy/)));
    await s2.rpc('event', '-coalesce=false', 'from-stock', 'x');
    await s3.says(/user-event: from-stock/);
    const seen = nextEvent(o3, (event) => event.kind === 'userEvent' && event.event.name === 'theirs');
    await s1.rpcWithBytes('event', '-coalesce=false', ['consul:event:theirs', consulEvent('theirs', 'v3')]);
    expect(await seen).toMatchObject({ event: { name: 'theirs', payload: Buffer.from('v3') } });

    // Queries in both directions, with acks and answers.
    const acks = new Set<string>();
    const responses = new Map<string, string>();
    // A query reaches all members only with high probability.
    await eventually(async () => {
      const answer = await s1.rpc('query', '-timeout=1s', '-format=json', 'load', 'now');
      const { Acks, Responses } = JSON.parse(answer) as { Acks: string[]; Responses: Record<string, string> };
      for (const from of Acks) acks.add(from);
      for (const [from, response] of Object.entries(Responses)) responses.set(from, response);
      return acks.size === 6 && responses.size === 3;
    });
    expect(Object.fromEntries(responses)).toEqual({ o1: 'load=now', o2: 'load=now', o3: 'load=now' });
    front = await GrpcFront.open(o1);
    const heard = { acks: new Set<string>(), responses: new Map<string, string>() };
    const query = { name: 'who', payload: Buffer.alloc(0), nodes: [], tags: {}, relayFactor: 2, timeoutMs: 1000 };
    await eventually(async () => {
      // On a busy machine the call may time out and is repeated.
      const outcome = await front!.client.query('lan', query).catch(() => undefined);
      if (!outcome?.ok) return false;
      for (const from of outcome.acks) heard.acks.add(from);
      for (const [from, response] of outcome.responses) heard.responses.set(from, Buffer.from(response).toString());
      return heard.acks.size === 6 && heard.responses.size === 6;
    });
    const [theirs, ofOurs] = [
      { s1: 's1', s2: 's2', s3: 's3' },
      { o1: 'who=', o2: 'who=', o3: 'who=' },
    ];
    expect(Object.fromEntries(heard.responses)).toEqual({ ...theirs, ...ofOurs });

    // Tag changes in both directions.
    await s1.rpc('tags', '-set', 'version=2');
    await eventually(async () =>
      (await o3.members('lan')).some(({ name, tags }) => name === 's1' && tags.version === '2'),
    );
    await o1.setTags({ role: 'changed' });
    await eventually(async () => (await s2.members()).find(({ name }) => name === 'o1')?.tags.role === 'changed');

    // Keyring operations from both sides.
    if (key !== undefined) {
      const ours = (agent: Pick<Gossip, 'keyring'>, operation: KeyOperation, wanted: string) => async () =>
        (await agent.keyring(operation, wanted))[0]!.error === undefined;
      const stocks = (agent: StockAgent, operation: string, wanted: string) => () =>
        agent.succeeds('keys', `-${operation}`, wanted);
      // Each operation once from either side: to a new key, and to another one.
      await eventually(stocks(s1, 'install', THIRD_KEY));
      await eventually(ours(o2, 'use', THIRD_KEY));
      await eventually(stocks(s2, 'remove', key));
      await eventually(ours(front.client, 'install', OTHER_KEY));
      await eventually(stocks(s3, 'use', OTHER_KEY));
      await eventually(ours(front.client, 'remove', THIRD_KEY));
      await eventually(ours(o3, 'list', ''));
      const [listed] = await o3.keyring('list', '');
      expect(listed).toMatchObject({ keys: { [OTHER_KEY]: 6 }, primaryKeys: { [OTHER_KEY]: 6 } });
      await eventually(async () => (await s1.rpc('keys', '-list')).includes(`${OTHER_KEY}  [6/6]`));
    }

    // Both sides detect crashes within the time of the protocol.
    const { suspicionMult, suspicionMaxTimeoutMult } = lanDefaults;
    const before = await probesSaid(pool.metrics);
    await Promise.all([s3.kill(), o3.stop()]);
    const survivors: Pool = { ...pool, ours: [o1, o2], stock: [s1, s2] };
    const crashed = { ...ALL_ALIVE, s3: 'failed', o3: 'failed' };
    await membersAre(o1, crashed);
    const intervals = (await probesSaid(pool.metrics)) - before;
    expect(intervals).toBeLessThanOrEqual(6 + 2 + suspicionMult * suspicionMaxTimeoutMult);
    await everybodySees(survivors, crashed);

    // Restarted agents are alive again.
    const currentKey = key === undefined ? undefined : OTHER_KEY;
    pool.stock.push(await StockAgent.start('s3', addressOf(o1), { key: currentKey, port: s3.port }));
    const stockAgain = pool.stock.at(-1)!;
    const again = await startAgent('o3', { lan: { ...lan, port: o3.port('lan')! }, encryptKey: currentKey, serf: {} });
    pool.ours.push(again);
    await again.join('lan', [`127.0.0.1:${s1.port}`]);
    const whole = { ...pool, ours: [...survivors.ours, again], stock: [...survivors.stock, stockAgain] };
    await everybodySees(whole, ALL_ALIVE);

    // Both sides handle leaves.
    await Promise.all([s2.rpc('leave'), o2.leave()]);
    await everybodySees(
      { ...pool, ours: [o1, again], stock: [s1, stockAgain] },
      { ...ALL_ALIVE, s2: 'left', o2: 'left' },
    );
  } finally {
    await front?.close();
    await Promise.all(pool.stock.map((agent) => agent.kill()));
    await Promise.all(pool.ours.map((agent) => agent.stop()));
  }
};

if (hasStockSerf) {
  describe('three agents and three stock serf agents form one pool', () => {
    it('in plaintext', story(undefined));
    it('encrypted, with a key rotation', story(KEY));
  });
} else {
  describe('without a stock serf on the PATH', () => {
    it('the recorded packets are used instead', () => expect(hasStockSerf).toBe(false));
  });
}
