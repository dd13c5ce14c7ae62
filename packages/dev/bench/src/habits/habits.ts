import { Resolver } from 'node:dns/promises';
import { setTimeout as pause } from 'node:timers/promises';
import type { AgentUnderTest } from '../agents/agent';
import { median } from '../measure';
import { range } from '../mixes/dice';
import { Api, inParallel } from '../scale/api';
import { instance, KEYS, SERVICES, TOKENS } from './population';

/** A client agent that has just started, with an application. */
export interface Host {
  readonly agent: AgentUnderTest;
  readonly application: Api;
  readonly operator: Api;
  /** Records the CPU time and the memory of some work. */
  readonly measure: (name: string, work: () => Promise<unknown>) => Promise<void>;
  readonly record: (name: string, value: number) => void;
}

/** Resolves with the first response, and follows the path until the agent stops. */
async function follow(api: Api, path: string): Promise<void> {
  let reply = await api.send('GET', path);
  if (reply.status !== 200) throw new Error(`GET ${path}: ${reply.status} ${reply.body}`);
  void (async () => {
    while (reply.status === 200) reply = await api.send('GET', `${path}&index=${reply.index}`);
  })();
}

const repeat = (count: number, pauseMs: number, step: (at: number) => Promise<unknown>): Promise<void> =>
  inParallel(range(count), 1, (at) => Promise.all([step(at), pause(pauseMs)]));

async function writeLatency(api: Api): Promise<number> {
  const latencies: number[] = [];
  await repeat(100, 50, async () => {
    const sentMs = performance.now();
    await api.write('PUT', '/kv/app/neighbour', Buffer.from(String(sentMs)));
    latencies.push(performance.now() - sentMs);
  });
  return median(latencies);
}

/** What programs that people run do to a client agent. */
export const HABITS: Readonly<Record<string, (host: Host) => Promise<void>>> = {
  async host({ agent, application, measure }) {
    const Check = { TCP: `127.0.0.1:${agent.httpPort}`, Interval: '10s' };
    for (const at of range(15)) await application.write('PUT', '/agent/service/register', { Name: `own${at}`, Check });
    for (const at of range(30)) await follow(application, `/health/service/s${at}?passing&stale`);
    const resolver = new Resolver();
    resolver.setServers([`127.0.0.1:${agent.dnsPort}`]);
    const live = (): Promise<void> => repeat(40, 500, (at) => resolver.resolve4(`s${at % 10}.service.consul`));
    await live();
    await measure('an ordinary host for 20 s', live);
  },
  store: ({ application, measure }) =>
    measure('6,000 keys are read once', () =>
      inParallel(range(KEYS), 64, (key) => application.read(`/kv/app/leases/${key}`)),
    ),
  async router({ application, measure }) {
    for (const round of range(4))
      await measure(`1,000 services are polled, round ${round + 1}`, () =>
        inParallel(range(SERVICES), 1, (at) => application.read(`/health/service/s${at}`)),
      );
  },
  scraper: ({ application, measure }) =>
    measure('1,000 watches start', async () => {
      await Promise.all(range(SERVICES).map((at) => follow(application, `/health/service/s${at}?stale`)));
      // The blocking queries that follow the first responses belong to the start.
      await pause(2_000);
    }),
  async large({ application, operator, measure }) {
    await follow(application, '/health/service/large?passing');
    await measure('a watched service of 2,000 instances changes 20 times', () =>
      repeat(20, 500, (node) => operator.write('PUT', '/txn', instance('large', node, Date.now()))),
    );
  },
  async flood({ agent, application, record }) {
    const neighbour = new Api(['127.0.0.1'], agent.httpPort, TOKENS.neighbour);
    record('a write, median in ms', await writeLatency(neighbour));
    const flood = { isOn: true, writes: 0, sinceMs: performance.now() };
    const writers = inParallel(range(128), 128, async (key) => {
      while (flood.isOn) await application.write('PUT', `/kv/app/flood/${key}`, Buffer.from(String(flood.writes++)));
    });
    record('a write amid 128 writers with another token, median in ms', await writeLatency(neighbour));
    record('writes of those 128 per second', (1_000 * flood.writes) / (performance.now() - flood.sinceMs));
    flood.isOn = false;
    await writers;
  },
};
