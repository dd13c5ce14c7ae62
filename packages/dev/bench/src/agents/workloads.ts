import { setTimeout as pause } from 'node:timers/promises';
import type { AgentUnderTest } from './agent';
import type { Load, LoadTools } from './load-tools';

export interface Workload {
  readonly group: 'kv' | 'health' | 'dns' | 'watch' | 'register' | 'txn' | 'snapshot';
  readonly name: string;
  readonly lowerIsBetter?: boolean;
  run(agent: AgentUnderTest): Promise<number>;
}

const REGISTRATIONS = 3_000;
const TXN_KEYS = 64;

export function workloads(tools: LoadTools): readonly Workload[] {
  const rate = (group: Workload['group'], name: string, load: (agent: AgentUnderTest) => Promise<Load>): Workload => ({
    group,
    name: `${name}, per s`,
    run: async (agent) => (await load(agent)).rate,
  });
  const p99 = (name: string, load: (agent: AgentUnderTest) => Promise<{ p99Ms: number }>): Workload => ({
    ...{ group: 'kv', name: `${name}, p99 ms`, lowerIsBetter: true },
    run: async (agent) => (await load(agent)).p99Ms,
  });
  const get = (path: string, clients: number) => (agent: AgentUnderTest) => tools.get(agent, path, clients);
  const put = (clients: number) => (agent: AgentUnderTest) => tools.put(agent, clients);
  const dns = (question: string) => (agent: AgentUnderTest) => tools.dns(agent, question);
  return [
    rate('kv', 'KV get, 64 clients', get('/v1/kv/foo', 64)),
    p99('KV get, 64 clients', get('/v1/kv/foo', 64)),
    rate('kv', 'KV get `?stale`, 64 clients', get('/v1/kv/foo?stale', 64)),
    rate('kv', 'KV get, 1 client', get('/v1/kv/foo', 1)),
    rate('kv', 'KV put, 64 clients', put(64)),
    p99('KV put, 64 clients', put(64)),
    rate('kv', 'KV put, 1 client', put(1)),
    rate('health', 'health, 3 instances, 64 clients', get('/v1/health/service/web?passing', 64)),
    rate('health', 'health, 100 instances, 32 clients', get('/v1/health/service/api?passing', 32)),
    rate('dns', 'DNS A, 3 instances', dns('web.service.consul A')),
    rate('dns', 'DNS SRV, 3 instances', dns('web.service.consul SRV')),
    rate('dns', 'DNS A, 100 instances', dns('api.service.consul A')),
    wakeUp(200),
    wakeUp(2_000),
    { group: 'register', name: `register ${REGISTRATIONS} instances, 32 clients, per s`, run: registerMany },
    rate('register', 'list services, 8 clients', get('/v1/catalog/services', 8)),
    rate('register', 'list thousands of nodes, 4 clients', get('/v1/catalog/nodes', 4)),
    { group: 'txn', name: `keys by transactions of ${TXN_KEYS}, per s`, run: (agent) => writeKeys(agent, 64_000) },
    {
      ...{ group: 'snapshot', name: 'slowest read while a snapshot of a million keys is saved, ms' },
      ...{ lowerIsBetter: true, run: slowestReadInSnapshot },
    },
  ];
}

/** The instances that the health and DNS workloads ask for. */
export async function prepare(agent: AgentUnderTest): Promise<void> {
  for (const [name, count] of [['web', 3] as const, ['api', 100] as const]) {
    for (const body of registrations(name, count)) await agent.put('/v1/catalog/register', body);
  }
  await agent.put('/v1/kv/foo', 'x'.repeat(128));
}

/** Time from a write until 99 % of the blocking queries on its key have returned. */
const wakeUp = (count: number): Workload => ({
  group: 'watch',
  name: `wake ${count} blocking queries, p99 ms`,
  lowerIsBetter: true,
  async run(agent) {
    await agent.put('/v1/kv/watched', '0');
    const { index } = await agent.send('GET', '/v1/kv/watched');
    const timesMs: number[] = [];
    let startMs = 0;
    const waiting = Array.from({ length: count }, async () => {
      await agent.send('GET', `/v1/kv/watched?index=${index}&wait=60s`);
      timesMs.push(performance.now() - startMs);
    });
    // Time for all queries to arrive.
    await pause(2_500);
    startMs = performance.now();
    await agent.put('/v1/kv/watched', '1');
    await Promise.all(waiting);
    return timesMs.sort((a, b) => a - b)[Math.floor(count * 0.99)]!;
  },
});

let runs = 0;
async function registerMany(agent: AgentUnderTest): Promise<number> {
  const bodies = registrations(`bulk${runs++}`, REGISTRATIONS);
  return perSecond(REGISTRATIONS, 32, (i) => agent.put('/v1/catalog/register', bodies[i]!));
}

const VALUE = Buffer.alloc(128, 'x').toString('base64');

/** New keys, by 16 clients. Returns how many a second. */
async function writeKeys(agent: AgentUnderTest, count: number): Promise<number> {
  const folder = `run${runs++}`;
  const set = (i: number): object => ({ KV: { Verb: 'set', Key: `${folder}/${i % 1_000}/${i}`, Value: VALUE } });
  const body = (n: number): string => JSON.stringify(Array.from({ length: TXN_KEYS }, (_, i) => set(n * TXN_KEYS + i)));
  return TXN_KEYS * (await perSecond(count / TXN_KEYS, 16, (n) => agent.put('/v1/txn', body(n))));
}

async function perSecond(count: number, clients: number, request: (i: number) => Promise<void>): Promise<number> {
  const startMs = performance.now();
  let next = 0;
  const client = async (): Promise<void> => {
    while (next < count) await request(next++);
  };
  await Promise.all(Array.from({ length: clients }, client));
  return count / ((performance.now() - startMs) / 1_000);
}

const filled = new WeakSet<AgentUnderTest>();

async function slowestReadInSnapshot(agent: AgentUnderTest): Promise<number> {
  if (!filled.has(agent)) await writeKeys(agent, 1_000_000).then(() => pause(5_000));
  filled.add(agent);
  const progress = { isSaved: false };
  const saving = agent.download('/v1/snapshot').finally(() => (progress.isSaved = true));
  let slowestMs = 0;
  while (!progress.isSaved) {
    const startMs = performance.now();
    await agent.send('GET', '/v1/kv/foo');
    slowestMs = Math.max(slowestMs, performance.now() - startMs);
    await pause(2);
  }
  await saving;
  return slowestMs;
}

const registrations = (service: string, count: number): string[] =>
  Array.from({ length: count }, (_, i) =>
    JSON.stringify({
      Node: `n-${service}-${i}`,
      Address: `10.1.${i >> 8}.${i & 255}`,
      Service: { ID: `${service}-${i}`, Service: service, Port: 8_000 + i, Tags: ['v1'], Meta: { version: '1' } },
      Check: { Name: 'alive', CheckID: `c-${service}-${i}`, ServiceID: `${service}-${i}`, Status: 'passing' },
    }),
  );
