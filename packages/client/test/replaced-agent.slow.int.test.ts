import { setTimeout as sleep } from 'node:timers/promises';
import { eventually, VanishingRelay } from '@tribune/testkit';
import { Tribune } from '../src';
import { CONSUL_BINARY, TRANSPORTS, TRIBUNE, useServer } from './servers';

const server = useServer({ binary: TRIBUNE });
const TTL_MS = 10_000;

let relay: VanishingRelay;
beforeEach(async () => void (relay = await VanishingRelay.to(server.address)));
afterEach(() => relay.stop());

async function silencePool(): Promise<void> {
  const ask = async (): Promise<string> => (await fetch(`http://${relay.address}/v1/status/leader`)).text();
  await Promise.all(Array.from({ length: 40 }, ask));
  relay.silenceConnections();
}

test.each<[string, (tribune: Tribune) => Promise<{ release(): Promise<void> }>]>([
  ['lock', (tribune) => tribune.lock('replaced', { ttlMs: TTL_MS })],
  ['lease', (tribune) => tribune.services.register({ name: 'web', port: 80, lease: { ttlMs: TTL_MS } })],
  ['check', (tribune) => tribune.services.register({ name: 'web', port: 80, lease: false })],
])('a %s is renewed on a new connection when those of the pool have fallen silent', async (_, hold) => {
  const held = await hold(new Tribune({ address: relay.address, timeoutMs: 3_600_000 }));
  await silencePool();
  relay.state = 'silent';
  await eventually('a second attempt', () => relay.met.silent >= 2);
  relay.state = 'relaying';
  relay.closeConnections();
  await eventually('a pool without closed connections', () => fetch(`http://${relay.address}/v1/status/leader`));
  await expect(held.release()).resolves.toBeUndefined();
});

test('a watch avoids the pool after a time limit', async () => {
  await server.tribune.kv.set('color', 'blue');
  const pool = jest.spyOn(globalThis, 'fetch').mockRejectedValue(new DOMException('', 'TimeoutError'));
  const watch = new Tribune({ address: relay.address }).kv.watch('color')[Symbol.asyncIterator]();
  expect((await watch.next().finally(() => pool.mockRestore())).value).toHaveLength(1);
});

test('a watch stays at an agent that resets further connections, as Consul does at its limit', async () => {
  const [warnings, ending] = [[] as Error[], new AbortController()];
  relay.state = 'resetting';
  const tribune = new Tribune({
    address: [server.address, server.address],
    fetch: (url, init) => fetch(url.endsWith('/heartbeat') ? `http://${relay.address}` : url, init),
    onWarning: (error) => warnings.push(error),
  });
  const lists = tribune.kv.watch('full/', { signal: ending.signal })[Symbol.asyncIterator]();
  await lists.next();
  const next = lists.next();
  await eventually('two refused heartbeats', () => relay.met.resetting >= 2);
  await server.tribune.kv.set('full/a', '1');
  expect((await next).value).toMatchObject([{ key: 'full/a' }]);
  expect(warnings).toEqual([]);
  ending.abort();
});

const silent = () => Promise.reject(new DOMException('', 'TimeoutError'));
const responding = (headers) => () => Promise.resolve(new Response('', { status: 404, headers }));
const withRoom = (used, spare) => responding({ 'X-Tribune-Room': `used=${used}, spare=${spare}` });
const HEARTBEATS = {
  silent,
  down: () => Promise.reject(Object.assign(new Error('refused'), { code: 'ECONNREFUSED' })),
  crowded: responding({}),
  idle: withRoom(2, 98),
  busy: withRoom(80, 20),
  unlimited: withRoom(Infinity, Infinity),
};

// Consul and earlier agents respond to heartbeats as a crowded agent does.
test.concurrent.each([
  [1, 'stay at', 'silent', []],
  [1, 'stay at', 'silent', ['silent']],
  [1, 'stay at', 'silent', ['crowded']],
  [20, 'leave', 'silent', ['busy']],
  [21, 'stay at', 'silent', ['busy']],
  [1, 'stay at', 'crowded', ['idle']],
  [1, 'leave', 'idle', []],
  [1, 'leave', 'idle', ['down', 'busy']],
  [1, 'stay at', 'idle', ['down', 'crowded']],
  [1, 'stay at', 'idle', ['silent', 'idle']],
  [1, 'stay at', 'idle', ['crowded', 'idle']],
  [21, 'stay at', 'idle', ['busy']],
  [1, 'stay at', 'busy', ['busy']],
  [21, 'leave', 'busy', ['idle', 'crowded']],
  [1, 'stay at', 'unlimited', ['idle']],
  [1, 'leave', 'unlimited', ['unlimited']],
])('%i watches %s an agent that was %s at first and is silent now, if the others are %j', async (...row) => {
  const [count, outcome, atFirst, others] = row;
  const [warnings, ending] = [[] as Error[], new AbortController()];
  let heartbeats = 0;
  const fallingSilent = (url, init) => {
    if (!url.endsWith('/heartbeat')) return fetch(url.replace(/^http:\/\/\w+/, server.address), init);
    const { host } = new URL(url);
    return HEARTBEATS[host !== 'first' ? host : ++heartbeats === 1 ? atFirst : 'silent']();
  };
  const address = ['first', ...others].map((host) => `http://${host}`);
  const tribune = new Tribune({ address, fetch: fallingSilent, onWarning: (error) => warnings.push(error) });
  const watch = () => tribune.kv.watch('stalled/', { signal: ending.signal })[Symbol.asyncIterator]();
  const watches = Array.from({ length: count }, watch);
  await Promise.all(watches.map((lists) => lists.next()));
  for (const lists of watches) void lists.next();
  // A crowded agent gets its second heartbeat only after a minute, and any other one would have had three by this time.
  const outcomeIsKnown =
    atFirst === 'crowded' ? sleep(7_000) : eventually('the outcome', () => heartbeats >= 3 || warnings.length >= count);
  await outcomeIsKnown.finally(() => ending.abort());
  expect(warnings.slice(0, count).map(({ message }) => message)).toEqual(
    outcome === 'leave' ? watches.map(() => 'http://first did not answer in time') : [],
  );
});

describe.each([
  ['Tribune', 2, TRIBUNE, false],
  ['an earlier Tribune', 1, TRIBUNE, true],
  ...(CONSUL_BINARY ? [['Consul', 1, CONSUL_BINARY, false] as const] : []),
] as const)('at %s', (_, expected, binary, losesHeaders) => {
  const own = useServer({ binary });

  test(`a watch keeps ${expected} of the connections that it and its heartbeat use`, async () => {
    const counter = await VanishingRelay.to(own.address);
    const ending = new AbortController();
    const sent: (string | null)[] = [];
    const recordingFetch = async (url, init) => {
      const response = await fetch(url, init);
      if (!url.endsWith('/heartbeat')) return response;
      sent.push(new Headers(init.headers).get('connection'));
      return losesHeaders ? new Response(response.body, { status: response.status }) : response;
    };
    const tribune = new Tribune({ address: [counter.address, own.address], fetch: recordingFetch });
    const lists = tribune.kv.watch('counted/', { signal: ending.signal })[Symbol.asyncIterator]();
    await lists.next();
    void lists.next();
    // An agent without room gets its second heartbeat only after a minute.
    await eventually('the heartbeats', () => sent.length >= expected);
    await sleep(200);
    await eventually('the remaining connections', () => counter.connections === expected);
    expect(sent.slice(0, 2)).toEqual(['close', null].slice(0, expected));
    ending.abort();
    counter.stop();
  });
});

describe.each(TRANSPORTS)('at %s', (_, chosen) => {
  const own = useServer(chosen);

  // A blocking query alone would wait for longer than a test may take.
  test('a watch and a lock leave an agent that has fallen silent', async () => {
    const first = await VanishingRelay.to(own.options.address);
    const tribune = new Tribune({ ...own.options, address: [first.address, own.options.address] });
    const ending = new AbortController();
    const lists = tribune.kv.watch('moved/', { signal: ending.signal })[Symbol.asyncIterator]();
    const lock = await tribune.lock('kept', { ttlMs: 20_000 });
    await lists.next();
    const next = lists.next();
    first.state = 'silent';
    first.silenceConnections();
    await own.tribune.kv.set('moved/a', '1');
    expect((await next).value).toMatchObject([{ key: 'moved/a' }]);
    expect(lock.lost.aborted).toBe(false);
    ending.abort();
    await lock.release();
    first.stop();
  });
});
