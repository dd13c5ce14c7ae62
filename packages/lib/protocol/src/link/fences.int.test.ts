import { silentLogger, systemRandom, type Clock } from '@tribune/platform';
import { eventually } from '../../../../dev/testkit/src/eventually';
import type { FenceResult, StateApi } from '../api/state';
import { rateLimited, rateLimitReason, RETRY_ELSEWHERE } from '../grpc/rate-limit';
import { GrpcServer } from '../grpc/server';
import { StateService } from '../grpc/state-service';
import { connectState } from '../client/state-client';

const confirmed = (revision: number): FenceResult => ({ kind: 'confirmed', revision });
const ends: (() => unknown)[] = [];
afterEach(() => Promise.all(ends.splice(0).map((end) => end())));

/** @param isEarlier without the stream */
async function serve(readFence: StateApi['readFence'], feed?: StateApi['feed']) {
  const api = () => ({ readFence, feed }) as StateApi;
  const service = new StateService({ api, leaderOnly: api, logger: silentLogger });
  const { readFences, ...others } = service.implementation();
  const streams = { opened: 0, closed: 0 };
  const counted: typeof readFences = (call) => {
    streams.opened++;
    call.on('close', () => streams.closed++);
    readFences(call);
  };
  const grpc = new GrpcServer({ security: 'plain', address: '127.0.0.1:0' }, silentLogger);
  await grpc.add('tribune.state.v1.State', { ...others, readFences: counted }).start();
  ends.push(() => grpc.stop());
  return { address: `127.0.0.1:${grpc.port}`, streams, service };
}

/** Its long timers run when the test lets time pass. */
function connect(...servers: readonly { address: string }[]) {
  let nowMs = 0;
  const timers = new Set<{ atMs: number; run: () => void }>();
  const clock: Clock = {
    ...{ monotonicMs: () => nowMs, wallMs: () => nowMs },
    setTimer(delayMs, run) {
      const timer = { atMs: nowMs + delayMs, run };
      if (delayMs < 1_000) setTimeout(run, delayMs);
      else timers.add(timer);
      return { cancel: () => void timers.delete(timer) };
    },
  };
  const pass = (ms: number): void => {
    nowMs += ms;
    for (const timer of timers) if (timer.atMs <= nowMs && timers.delete(timer)) timer.run();
  };
  const addresses = servers.map(({ address }) => address);
  const ports = { clock, random: systemRandom, logger: silentLogger };
  const client = connectState({ security: 'plain', servers: () => addresses, holdMs: 60_000, ...ports });
  ends.push(() => client.close());
  return { client, pass };
}

it('asks for each fence anew, on one stream, which ends when nobody asks', async () => {
  let revision = 0;
  const server = await serve(() => confirmed(++revision));
  const { client, pass } = connect(server);
  for (const expected of [1, 2, 3]) {
    expect(await client.readFence()).toEqual(confirmed(expected));
    pass(3_000);
  }
  expect(server.streams).toEqual({ opened: 1, closed: 0 });
  pass(5_000);
  await eventually(() => server.streams.closed === 1);
  expect(await client.readFence()).toEqual(confirmed(4));
});

it("has the server advance the agent's feed to each new fence", async () => {
  const [revisions, awaited] = [[5, 5, 8], [] as unknown[]];
  const feed = (signal: AbortSignal) => ({
    send: (request: object) => void awaited.push(request),
    close: () => undefined,
    [Symbol.asyncIterator]: () => ({
      next: () => new Promise<never>((end) => signal.addEventListener('abort', () => end({ done: true } as never))),
    }),
  });
  const { client } = connect(await serve(() => confirmed(revisions.shift()!), feed));
  const stream = client.feed(new AbortController().signal);
  stream.send({ kind: 'await', revision: 0 });
  await eventually(() => awaited.length === 1);
  while (revisions.length > 0) await client.readFence();
  expect(awaited).toEqual([0, 5, 8].map((revision) => ({ kind: 'await', revision })));
  stream.close();
});

it('gives a refusal to those who asked, and asks again for later ones', async () => {
  const readFence = jest.fn().mockRejectedValueOnce(rateLimited(RETRY_ELSEWHERE)).mockReturnValue(confirmed(1));
  const { client } = connect(await serve(readFence));
  expect(await Promise.resolve(client.readFence()).catch(rateLimitReason)).toBe(RETRY_ELSEWHERE);
  expect(await client.readFence()).toEqual(confirmed(1));
});

it.each(['stops', 'gives no answer'])('asks another server when one %s', async (what) => {
  const never = jest.fn(() => new Promise<FenceResult>(() => undefined));
  const first = await serve(never);
  const { client, pass } = connect(first, await serve(() => confirmed(2)));
  const fence = client.readFence();
  await eventually(() => never.mock.calls.length === 1);
  if (what === 'stops') first.service.close();
  else pass(10_000);
  expect(await fence).toEqual(confirmed(2));
});

it('still gets the answer to a question when it is closed', async () => {
  let answer: ((fence: FenceResult) => void) | undefined;
  const server = await serve(() => new Promise((resolve) => (answer = resolve)));
  const { client } = connect(server);
  const fence = client.readFence();
  await eventually(() => answer !== undefined);
  client.close();
  answer!(confirmed(3));
  expect(await fence).toEqual(confirmed(3));
  await eventually(() => server.streams.closed === 1);
});

it('keeps nobody beyond the deadline, and gives a late response to no later caller', async () => {
  const responses = [];
  const { client, pass } = connect(await serve(() => new Promise((resolve) => responses.push(resolve))));
  const sent = client.readFence();
  await eventually(() => responses.length === 1);
  const queued = client.readFence();
  pass(63_000);
  expect(await Promise.all([sent, queued])).toEqual([{ kind: 'noLeader' }, { kind: 'noLeader' }]);
  const later = client.readFence();
  responses[0](confirmed(1));
  await eventually(() => responses.length === 2);
  responses[1](confirmed(2));
  expect(await later).toEqual(confirmed(2));
});
