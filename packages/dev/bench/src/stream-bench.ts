/** `node bin/streams.mjs`: event streams on one agent. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { AgentUnderTest } from './agents/agent';
import { startServer } from './agents/cluster';
import { TRIBUNE } from './agents/comparison';
import { StreamClients } from './load/stream-clients';
import { Latencies } from './measure';

const USAGE = `Event streams on one server: memory for each, what unrelated writes cost, and the time from a write to its event.
  --bin COMMAND     default: the build of this repository
  --streams 10000   needs as many open files in both processes (ulimit -n)
  --writes 1000     measured writes, one after the other
`;

const PORT = 23_500;
/** Memory is read after this time without load. */
const IDLE_MS = 10_000;
/** Between two measured writes. */
const PAUSE_MS = 5;

/** Writes that all streams follow. */
const BROADCASTS = 20;

export async function main(argv: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...argv],
    options: {
      bin: { type: 'string', default: TRIBUNE },
      streams: { type: 'string', default: '10000' },
      writes: { type: 'string', default: '1000' },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) return void process.stdout.write(USAGE);
  const folder = mkdtempSync(join(tmpdir(), 'tribune-streams-'));
  // The writes need connections besides those of the streams.
  const limits = { http_max_conns_per_client: Number(values.streams) + 100 };
  const agent = await startServer(values.bin, folder, PORT, { limits });
  const clients = new StreamClients(PORT);
  try {
    await measure(agent, clients, Number(values.streams), Number(values.writes));
  } finally {
    clients.close();
    await agent.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

async function measure(agent: AgentUnderTest, clients: StreamClients, streams: number, writes: number): Promise<void> {
  const own = (stream: number): string => `own/${stream}/`;
  for (let i = 0; i < 2_000; i++) await agent.put(`/v1/kv/warm/${i % 100}`, 'x');
  await pause(IDLE_MS);
  const beforeMiB = agent.memoryMiB();
  const paths = Array.from({ length: streams }, (_, i) => `/v1/watch?heartbeat=60s&topic=kv:all/&topic=kv:${own(i)}`);
  await clients.open(paths);
  await pause(IDLE_MS);
  const kib = ((agent.memoryMiB() - beforeMiB) * 1024) / streams;
  console.log(`${streams} streams, each with two topics: ${kib.toFixed(1)} KiB of memory for each`);

  const eventsBefore = clients.events;
  for (let i = 0; i < writes; i++) await agent.put(`/v1/kv/unrelated/${i % 100}`, 'x');
  console.log(`${writes} unrelated writes: ${clients.events - eventsBefore} events`);

  const latencies = new Latencies();
  for (let i = 0; i < writes; i++) {
    const event = clients.next(1);
    const startMs = performance.now();
    await Promise.all([agent.put(`/v1/kv/${own((i * 7_919) % streams)}x`, 'x'), event]);
    latencies.add(performance.now() - startMs);
    await pause(PAUSE_MS);
  }
  const [median, p99] = [50, 99].map((percent) => latencies.percentile(percent).toFixed(1));
  console.log(`write to event, one stream of them: median ${median} ms, p99 ${p99} ms`);

  const broadcasts = new Latencies();
  for (let i = 0; i < BROADCASTS; i++) {
    const all = clients.next(streams);
    const startMs = performance.now();
    await agent.put('/v1/kv/all/x', String(i));
    await all;
    broadcasts.add(performance.now() - startMs);
  }
  console.log(
    `write to event, all streams: median ${broadcasts.percentile(50).toFixed(0)} ms until the last one has it`,
  );
}
