import { seededRandom } from '@tribune/platform';
import { costOfRequest } from './account';
import { CAPACITY, FairQueue, HELD_BYTES_MAX, PERIOD_MS, WAIT_MS_MAX, WEIGHT_MAX, type Ticket } from './fair-queue';
import { ranking } from './ranking';

interface Workload {
  readonly token: string;
  /** Each connection sends its next request `pauseMs` after the response. */
  readonly connections: number;
  readonly pauseMs?: number;
  readonly bytes?: number;
  readonly cpuMs?: number;
  readonly route?: string;
  readonly machines?: number;
  /** The number of its first machine. */
  readonly at?: number;
}

const from = (machine: number) => ({ node: 'n1', address: `10.0.${machine >> 8}.${machine & 255}` });
const costMsOf = ({ bytes = 0, cpuMs = 0 }: Workload): number => costOfRequest(bytes) / 1000 + cpuMs;

/** Runs the workloads in virtual time against a process that serves what has begun in order, in turns of about 2 ms. */
function simulate(workloads: readonly Workload[], durationMs: number) {
  const queue = new FairQueue();
  const results = workloads.map(() => ({ servedMs: 0, refused: 0, waited: 0, slowestMs: 0 }));
  let due = workloads.flatMap(({ connections }, of) =>
    Array.from({ length: connections }, (_, connection) => ({ of, connection, atMs: 0 })),
  );
  const running: { request: (typeof due)[0]; ticket: Ticket }[] = [];
  let nowMs = 0;
  const repeat = (request: (typeof due)[0]): void =>
    void due.push({ ...request, atMs: nowMs + (workloads[request.of]!.pauseMs ?? 0) });
  const send = (request: (typeof due)[0]): void => {
    const { token, bytes = 0, route = '/', machines = 1, at = 0 } = workloads[request.of]!;
    const account = queue.accounts.of(token, from(at + (request.connection % machines)), 'PUT', route);
    const settle = (ticket: Ticket | string): void => {
      if (typeof ticket !== 'string') return void running.push({ request, ticket });
      results[request.of]!.refused++;
      repeat(request);
    };
    const ticket = queue.tryStart(account, bytes);
    if (ticket) return settle(ticket);
    results[request.of]!.waited++;
    queue.wait(account, { bytes, heldBytes: 0, isAbandoned: () => false, settle }, nowMs);
  };
  while (nowMs < durationMs) {
    const arrived = due.filter(({ atMs }) => atMs <= nowMs);
    due = due.filter(({ atMs }) => atMs > nowMs);
    arrived.forEach(send);
    if (running.length === 0) nowMs += 1;
    for (const untilMs = nowMs + 2; nowMs < untilMs && running.length > 0;) {
      const { request, ticket } = running.shift()!;
      const [workload, result] = [workloads[request.of]!, results[request.of]!];
      nowMs += costMsOf(workload);
      result.servedMs += costMsOf(workload);
      // Before that, the queue has not learned what requests cost.
      if (request.atMs > 1_500) result.slowestMs = Math.max(result.slowestMs, nowMs - request.atMs);
      ticket.account.spendMs(workload.cpuMs ?? 0);
      queue.end(ticket);
      repeat(request);
    }
    queue.turn(nowMs);
  }
  return { results, queue };
}

const LIGHT: Workload = { token: 'light', connections: 1, pauseMs: 100 };

/** Returns a flood whose requests cost between 0.5 and 4 ms, in bytes or in CPU time. */
function floodOf(token: string, next: () => number): Workload {
  const costMs = 0.5 + 3.4 * next();
  const cost = next() < 0.5 ? { bytes: Math.floor(costMs * 40_000) } : { cpuMs: costMs };
  return { token, connections: 40 + Math.floor(60 * next()), machines: next() < 0.5 ? 1 : 40, ...cost };
}

describe.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12])('generated floods, seed %i', (seed) => {
  const random = seededRandom(seed);
  const floods = Array.from({ length: 1 + (seed % 3) }, (_, at) => floodOf(`flood ${at}`, () => random.next()));

  test('get similar shares of the whole capacity, and do not hold a light client up', () => {
    const [light, ...heavy] = simulate([LIGHT, ...floods], 8_000).results;
    expect(light).toMatchObject({ waited: 0, refused: 0 });
    expect(light!.slowestMs).toBeLessThan((CAPACITY + 2 * WEIGHT_MAX * floods.length) / 1000 + 5);
    const served = heavy.map(({ servedMs }) => servedMs);
    expect(served.reduce((sum, ms) => sum + ms)).toBeGreaterThan(0.98 * 8_000);
    expect(Math.max(...served) / Math.min(...served)).toBeLessThan(2);
  });
});

test('shares are by cost, not by the number of requests or connections', () => {
  const [small, large] = simulate(
    [
      { token: 'small', connections: 1_000, bytes: 1_000 },
      { token: 'large', connections: 10, bytes: 79_000 },
    ],
    1_000,
  ).results;
  expect(small!.servedMs / large!.servedMs).toBeCloseTo(1, 0);
});

test('nobody waits below saturation', () => {
  const { results } = simulate([LIGHT, { token: 'benchmark', connections: 256 }], 300);
  expect(results.map(({ waited }) => waited)).toEqual([0, 0]);
});

test('a flood is refused only if somebody else is served', () => {
  const flood = { token: 'flood', connections: 3_000, bytes: 159_000 };
  const [alone] = simulate([flood], 3 * WAIT_MS_MAX).results;
  expect(alone!.refused).toBe(0);
  expect(alone!.servedMs).toBeGreaterThanOrEqual(3 * WAIT_MS_MAX);
  const [contested, light] = simulate([flood, LIGHT], 3 * WAIT_MS_MAX).results;
  expect(contested!.refused).toBeGreaterThan(1_000);
  expect(light).toMatchObject({ waited: 0, refused: 0 });
});

test('a flood does not block the other routes of its token', () => {
  const flood = { token: LIGHT.token, connections: 100, cpuMs: 3, route: '/list' };
  expect(simulate([LIGHT, flood], 3_000).results[0]!.waited).toBe(0);
});

describe.each([1, 2, 3, 4])('the machines of one token, seed %i', (seed) => {
  const random = seededRandom(seed);
  const flood = (at: number, route: string) => ({ ...floodOf('fleet', () => random.next()), machines: 1, at, route });

  test('get similar parts, however many routes one of them uses', () => {
    const greedy = Array.from({ length: 8 }, (_, route) => flood(0, `/${route}`));
    const [modest, ...others] = simulate([flood(1, '/'), ...greedy], 2_000).results.map(({ servedMs }) => servedMs);
    expect(modest! / others.reduce((sum, ms) => sum + ms)).toBeGreaterThan(0.5);
  });

  test('do not wait for a flood of another one, also with a costly request', () => {
    const costly = { ...LIGHT, token: 'fleet', at: 1, bytes: 100_000 };
    expect(simulate([costly, flood(0, '/')], 2_000).results[0]).toMatchObject({ waited: 0, refused: 0 });
  });
});

test('a client that is spread over many cheap accounts is ranked first', () => {
  const others = Array.from({ length: 12 }, (_, at) => ({ token: `t${at}`, connections: 1, pauseMs: 20, cpuMs: 0.5 }));
  const { queue } = simulate([...others, { token: 'spread', connections: 500, machines: 500, cpuMs: 1 }], 2_000);
  const rows = ranking(queue.accounts.values(), (account) => queue.waitingOf(account));
  expect(rows).toHaveLength(11);
  expect([rows[0]!.client!.token, rows[0]!.machine, rows.at(-1)!.client]).toEqual(['spread', undefined, undefined]);
  queue.accounts.fade(600_000);
  expect(ranking(queue.accounts.values(), () => 0)).toEqual([]);
});

test('in an outage, the reads of a costly route soon stop waiting for each other', () => {
  const queue = new FairQueue();
  const account = queue.accounts.of('reader', from(1), 'GET', '/');
  account.expected = WEIGHT_MAX;
  const waiter = { bytes: 0, heldBytes: 0, isAbandoned: () => false, settle: () => undefined };
  for (let i = 0; i < 500; i++) queue.wait(account, waiter, 0);
  for (let nowMs = 0; nowMs < WAIT_MS_MAX / 2; nowMs += PERIOD_MS) queue.turn(nowMs);
  expect(queue.hasWaiters).toBe(false);
});

test('a machine without a token, or with a text that is none, is one client', () => {
  const { accounts } = new FairQueue();
  const clients = ['', 'x'.repeat(1_000), 'token'].map((token) => accounts.of(token, from(1), 'GET', '/').client);
  expect(clients.map((client) => client === clients[0])).toEqual([true, true, false]);
  expect(accounts.of('', from(2), 'GET', '/').client).not.toBe(clients[0]);
});

describe('a full queue', () => {
  function full() {
    const queue = new FairQueue();
    const account = queue.accounts.of('heavy', from(1), 'PUT', '/');
    const tickets = [1, 2, 3, 4].map(() => queue.tryStart(account, 500_000)!);
    expect(queue.tryStart(account, 0)).toBeUndefined();
    const outcomes: string[] = [];
    const wait = (name: string, { heldBytes = 0, isAbandoned = false } = {}): void => {
      const settle = (outcome: unknown) => outcomes.push(`${name} ${typeof outcome === 'string' ? outcome : 'began'}`);
      queue.wait(account, { bytes: 500_000, heldBytes, isAbandoned: () => isAbandoned, settle }, 0);
    };
    return { queue, tickets, outcomes, wait };
  }

  test('skips the requests of clients that have left', () => {
    const { queue, tickets, outcomes, wait } = full();
    wait('a', { isAbandoned: true });
    for (const name of ['b', 'c']) wait(name);
    queue.end(tickets[0]!);
    queue.turn(0);
    expect(outcomes).toEqual(['a abandoned', 'b began']);
  });

  test('stops counting requests that hang, and ignores their late end', () => {
    const { queue, tickets, outcomes, wait } = full();
    for (const name of 'abcde') wait(name);
    queue.turn(0);
    expect(outcomes).toEqual([]);
    queue.turn(PERIOD_MS);
    for (const ticket of tickets) queue.end(ticket);
    queue.turn(PERIOD_MS + 1);
    expect(outcomes).toEqual(['a began', 'b began', 'c began', 'd began']);
  });

  test('bounds the memory of waiting requests, and refuses none of a lone client', () => {
    const { queue, outcomes, wait } = full();
    for (const name of 'abc') wait(name, { heldBytes: HELD_BYTES_MAX / 2 });
    queue.tryStart(queue.accounts.of('other', from(2), 'GET', '/'), 0);
    wait('d', { heldBytes: HELD_BYTES_MAX / 2 });
    expect(outcomes).toEqual(['a began', 'b refused']);
  });

  test('forgets idle clients, but not busy ones', () => {
    const { queue, tickets } = full();
    for (let at = 0; at < 10_000; at++) queue.accounts.of(`token ${at}`, from(1), 'GET', '/');
    expect([...queue.accounts.values()]).toHaveLength(4_096);
    expect(queue.accounts.of('heavy', from(1), 'PUT', '/')).toBe(tickets[0]!.account);
  });
});
