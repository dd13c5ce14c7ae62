/** `node bin/leases.mjs`: instances without an agent on three servers. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { AgentUnderTest } from './agents/agent';
import { startCluster } from './agents/cluster';
import { TRIBUNE } from './agents/comparison';
import { LeaseHolders } from './load/lease-holders';
import { cpuSeconds, Latencies } from './measure';

const USAGE = `Leases on three servers: what renewals cost, whether a change of leader loses any, and how fast they end together.
  --bin COMMAND     default: the build of this repository
  --leases 50000
  --ttl 60          seconds; each lease is renewed three times in this time
  --rounds 6        of renewals that are measured
`;

const FIRST_PORT = 24_500;
const REQUESTS_IN_FLIGHT = 192;
/** After their start, servers reserve disk space and write their first snapshots. */
const SETTLE_MS = 15_000;

const COUNT_MS = 500;

const mib = (bytes: number): string => (bytes / 2 ** 20).toFixed(1);

export async function main(argv: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...argv],
    options: {
      bin: { type: 'string', default: TRIBUNE },
      leases: { type: 'string', default: '50000' },
      ttl: { type: 'string', default: '60' },
      rounds: { type: 'string', default: '6' },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) return void process.stdout.write(USAGE);
  const folder = mkdtempSync(join(tmpdir(), 'tribune-leases-'));
  const started: AgentUnderTest[] = [];
  try {
    const { servers } = await startCluster(values.bin, { folder, port: FIRST_PORT, started });
    await measure(servers, { leases: Number(values.leases), ttlS: Number(values.ttl), rounds: Number(values.rounds) });
  } finally {
    await Promise.all(started.map((server) => server.stop()));
    rmSync(folder, { recursive: true, force: true });
  }
}

interface Size {
  readonly leases: number;
  readonly ttlS: number;
  readonly rounds: number;
}

async function measure(servers: readonly AgentUnderTest[], { leases, ttlS, rounds }: Size): Promise<void> {
  const roundMs = (ttlS * 1_000) / 3;
  await pause(SETTLE_MS);
  const idle = await costOf(servers, roundMs, () => pause(roundMs));
  console.log(`without leases: ${idle}`);

  const holders = new LeaseHolders(servers, `${ttlS}s`, REQUESTS_IN_FLIGHT);
  const startMs = performance.now();
  let isRegistering = true;
  const registered = holders.register(leases).finally(() => (isRegistering = false));
  // The first ones must not end before the last ones have begun.
  while (isRegistering) await Promise.all([holders.renewAll(roundMs / 2), pause(roundMs / 4)]);
  await registered;
  console.log(`registered: ${leases} in ${seconds(startMs)} s, with renewals at the same time`);
  await holders.renewAll(roundMs);

  holders.latencies = new Latencies();
  const renewing = await costOf(servers, rounds * roundMs, async () => {
    for (let i = 0; i < rounds; i++) await holders.renewAll(roundMs);
  });
  const [median, p99] = [50, 99].map((percent) => holders.latencies.percentile(percent).toFixed(1));
  console.log(`renewed ${rounds} times: ${renewing}`);
  console.log(`a renewal takes: median ${median} ms, p99 ${p99} ms`);

  console.log(
    `before the death of the leader: ${await count(servers[0]!)} instances, ${holders.refused} renewals refused`,
  );

  const leader = await leaderOf(servers);
  const others = servers.filter((server) => server !== leader);
  leader.kill();
  await holders.renewAll(roundMs);
  // Those that the new leader has not heard of would be gone.
  for (let i = 0; i < 3; i++) await holders.renewAll(roundMs);
  console.log(
    `after the death of the leader: ${await count(others[0]!)} instances, ${holders.refused} renewals refused`,
  );

  const lastMs = performance.now();
  const ends: string[] = [];
  for (let left = leases; left > 0; await pause(COUNT_MS)) {
    const now = await count(others[0]!);
    if (now < left) ends.push(`${seconds(lastMs)} s: ${now}`);
    left = now;
  }
  console.log(`left after the last renewal: ${ends[0]} … ${ends.at(-1)}`);
}

/** Entries in the log, bytes on disk and CPU time of all servers. */
async function costOf(servers: readonly AgentUnderTest[], ms: number, work: () => Promise<void>): Promise<string> {
  const state = async (): Promise<readonly number[]> => [
    await logIndex(servers[0]!),
    servers.reduce((sum, server) => sum + server.writtenBytes(), 0),
    servers.reduce((sum, { pid }) => sum + cpuSeconds(pid), 0),
  ];
  const before = await state();
  await work();
  const [entries, bytes, cpu] = (await state()).map((value, i) => value - before[i]!);
  const perServer = ((cpu! / servers.length / ms) * 100_000).toFixed(1);
  return `${entries} log entries and ${mib(bytes!)} MiB written in ${(ms / 1_000).toFixed(0)} s, ${perServer} % of a core per server`;
}

async function logIndex(server: AgentUnderTest): Promise<number> {
  const { body } = await server.send('GET', '/v1/agent/self');
  return Number((JSON.parse(body) as { Stats: { raft: { last_log_index: string } } }).Stats.raft.last_log_index);
}

async function leaderOf(servers: readonly AgentUnderTest[]): Promise<AgentUnderTest> {
  const { body } = await servers[0]!.send('GET', '/v1/status/leader');
  const port = Number(/:(\d+)"/.exec(body)![1]) - 4;
  return servers.find(({ httpPort }) => httpPort === port)!;
}

/** From the summary of each service: a list of all instances would keep the server busy. */
async function count(server: AgentUnderTest): Promise<number> {
  const { body } = await server.send('GET', '/v1/internal/ui/services?stale');
  const services = JSON.parse(body) as { readonly Name: string; readonly InstanceCount: number }[];
  return services.find(({ Name }) => Name === 'web')?.InstanceCount ?? 0;
}

const seconds = (sinceMs: number): string => ((performance.now() - sinceMs) / 1_000).toFixed(1);
