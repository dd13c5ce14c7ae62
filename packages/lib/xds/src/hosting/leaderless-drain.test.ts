import { EventEmitter } from 'node:events';
import { silentLogger } from '@tribune/platform';
import { SimClock } from '@tribune/testkit';
import { LeaderlessDrain } from './leaderless-drain';

function server(streams, { comeBack = false, peers = ['a', 'b', 'c'] } = {}) {
  const clock = new SimClock();
  const status = { lastContactMs: 0, peers };
  const { take } = new LeaderlessDrain({ status: () => status, clock, logger: silentLogger }).covering({});
  const closedAt = [];
  let second = 0;
  const connect = () => {
    const call = new EventEmitter().on('error', () => {
      closedAt.push(second);
      if (comeBack) connect();
    });
    take({ call });
    return call;
  };
  const run = async (seconds, lastContactMs) => {
    status.lastContactMs = lastContactMs;
    for (let i = 0; i < seconds; i++) {
      second++;
      clock.advance(1_000);
      await new Promise(setImmediate);
    }
  };
  return { calls: Array.from({ length: streams }, connect), closedAt, run };
}

test('elections close no stream, however many there are', async () => {
  const { closedAt, run } = server(5);
  for (let i = 0; i < 5; i++) {
    await run(9, 5_000);
    await run(1, 0);
  }
  expect(closedAt).toEqual([]);
});

test('streams are closed a hundred per second, until the leader is back', async () => {
  const { closedAt, run } = server(1_000);
  await run(13, Infinity);
  expect(closedAt).toHaveLength(300);
  await run(60, 0);
  expect(closedAt).toHaveLength(300);
});

test('a proxy that finds no better server stays longer each time', async () => {
  const { closedAt, run } = server(1, { comeBack: true });
  await run(1_000, Infinity);
  expect(closedAt).toEqual([11, 31, 71, 151, 311, 611, 911]);
});

test('a stream that has ended is forgotten', async () => {
  const { calls, closedAt, run } = server(2);
  calls[0].emit('close');
  await run(20, Infinity);
  expect(closedAt).toHaveLength(1);
});

test('the only server keeps its streams', async () => {
  const { closedAt, run } = server(1, { peers: ['a'] });
  await run(60, Infinity);
  expect(closedAt).toEqual([]);
});
