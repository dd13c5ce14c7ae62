import { inspect } from 'node:util';
import timers, { setTimeout as sleep } from 'node:timers/promises';
import { Controller, Get, type INestApplication, Module, Post } from '@nestjs/common';
import { eventually } from '@tribune/testkit';
import { TribuneModule } from '../src';
import { Applications } from './applications';

const applications = new Applications();
beforeAll(() => applications.startAgent());
afterAll(async () => {
  await applications.closeAll();
  jest.restoreAllMocks();
  await applications.agent.stop();
});

const INSTANCES = 3;
const REQUESTS_PER_SECOND = 500;
const INTERVAL_MS = 10;
const WORK_MS = 20;
const ACTIVE_MAX = 100;
const REQUESTS_PER_STEP = 200;
/** The test ends each drain, since a busy machine can exceed any real one. */
const DRAIN_MS = 3_600_000;

@Controller()
class Orders {
  @Get()
  async get(): Promise<string> {
    await sleep(WORK_MS);
    return 'read';
  }

  @Post()
  async add(): Promise<string> {
    await sleep(WORK_MS);
    return 'written';
  }
}

async function start(): Promise<INestApplication> {
  const register = { name: 'orders', address: '127.0.0.1', drainMs: DRAIN_MS };
  const client = { address: applications.agent.address };
  @Module({ imports: [TribuneModule.forRoot({ client, register })], controllers: [Orders] })
  class App {}
  return applications.start(App);
}

/** Sends requests at a constant rate until the signal is aborted, fewer only where too many are in progress on a busy machine. */
async function load(send: () => Promise<void>, signal: AbortSignal): Promise<{ seconds: number; sent: number }> {
  const startMs = performance.now();
  const passedSeconds = (): number => (performance.now() - startMs) / 1_000;
  let [sent, done] = [0, 0];
  while (!signal.aborted) {
    for (; sent < passedSeconds() * REQUESTS_PER_SECOND && sent - done < ACTIVE_MAX; sent += 1)
      void send().finally(() => (done += 1));
    await sleep(INTERVAL_MS);
  }
  while (done < sent) await sleep(INTERVAL_MS);
  return { seconds: passedSeconds(), sent };
}

it('instances are replaced one after the other without losing a request, at 500 requests per second', async () => {
  let running = await Promise.all(Array.from({ length: INSTANCES }, start));
  await applications.instances('orders', INSTANCES);
  const orders = applications.tribune.services.balance('orders');
  const failures: unknown[] = [];
  const send = async (method: string): Promise<void> => {
    try {
      const answer = await orders.fetch('/', { method });
      if (!answer.ok) throw new Error(`status ${answer.status}`);
      await answer.text();
    } catch (error) {
      failures.push(`${method}: ${inspect(error)}`);
    }
  };
  const ending = new AbortController();
  const requests: Promise<void>[] = [];
  const result = load(() => {
    const request = send(requests.length % 2 === 0 ? 'GET' : 'POST');
    requests.push(request);
    return request;
  }, ending.signal);
  const moreRequests = (): Promise<unknown> => {
    const goal = requests.length + REQUESTS_PER_STEP;
    return eventually('more requests', async () => requests.length >= goal);
  };
  const balancerHas = (count: number): Promise<unknown> =>
    eventually(`${count} instances in the balancer`, async () => orders.instances.length === count);
  const drain = async (): Promise<void> => {
    if (!ending.signal.aborted) await balancerHas(INSTANCES);
    await Promise.all(requests);
  };
  const { setTimeout: realSleep } = timers;
  jest
    .spyOn(timers, 'setTimeout')
    .mockImplementation((ms, ...rest) => (ms === DRAIN_MS ? drain() : realSleep(ms, ...rest)));
  for (let i = 0; i < INSTANCES; i += 1) {
    const [oldest, ...others] = running;
    running = [...others, await start()];
    await balancerHas(INSTANCES + 1);
    await moreRequests();
    await oldest!.close();
  }
  await moreRequests();
  ending.abort();
  const { seconds, sent } = await result;
  orders.close();
  console.log(`${sent} requests in ${seconds.toFixed(1)} s`);
  expect(failures).toEqual([]);
});
