/** `node bin/namespaces.mjs` measures what the number of namespaces costs, with the same data. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { AgentUnderTest } from './agents/agent';
import { startServer } from './agents/cluster';
import { figure, printCells, printHead, TRIBUNE } from './agents/comparison';

const USAGE = `One server with the same keys and instances, spread over different numbers of namespaces, each with a quota. The namespace "probe"
always has 100 keys and 10 instances. Times are the server's CPU time for one request, in microseconds; no response comes from a cache.
  --bin COMMAND        default: the build of this repository
  --namespaces 1,1000  the numbers to compare
  --keys 50000         in all namespaces together; there is one instance for every ten keys
  --requests 2000      of each kind
`;

const PORT = 26_600;
const OPERATIONS_PER_TXN = 50;
const CLIENTS = 8;
const VALUE = Buffer.alloc(100, 'v').toString('base64');
/** An idle server collects its garbage within this time. */
const SETTLE_MS = 5_000;

interface Request {
  readonly line: string;
  /** A request with a large response is repeated less often. */
  readonly share?: number;
}

const REQUESTS: Readonly<Record<string, Request>> = {
  'KV put': { line: 'PUT /v1/kv/k0?ns=probe' },
  'KV list': { line: 'GET /v1/kv/?recurse&ns=probe' },
  services: { line: 'GET /v1/catalog/services?ns=probe' },
  'checks by state': { line: 'GET /v1/health/state/any?ns=probe' },
  'keys of `ns=*`': { line: 'GET /v1/kv/?recurse&ns=*', share: 0.005 },
  'list of namespaces': { line: 'GET /v1/namespaces?partition=default', share: 0.1 },
};

export async function main(argv: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...argv],
    options: {
      bin: { type: 'string', default: TRIBUNE },
      namespaces: { type: 'string', default: '1,1000' },
      keys: { type: 'string', default: '50000' },
      requests: { type: 'string', default: '2000' },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) return void process.stdout.write(USAGE);
  const folder = mkdtempSync(join(tmpdir(), 'tribune-namespaces-'));
  try {
    printHead(['namespaces', 'memory, MiB', ...Object.keys(REQUESTS)]);
    for (const count of values.namespaces.split(',')) {
      const agent = await startServer(values.bin, join(folder, `with-${count}`), PORT);
      try {
        await populate(agent, Number(count), Number(values.keys));
        printCells([count, ...(await measure(agent, Number(values.requests)))]);
      } finally {
        await agent.stop();
      }
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function populate(agent: AgentUnderTest, count: number, keys: number): Promise<void> {
  await agent.put('/v1/operator/tenancy', '{"Enabled":true}');
  await agent.put('/v1/catalog/register', '{"Node":"host","Address":"192.0.2.1"}');
  const names = Array.from({ length: count }, (_, at) => `team-${at}`);
  for (const name of [...names, 'probe']) await agent.put(`/v1/namespace/${name}`, `{"Quota":{"Keys":${2 * keys}}}`);
  await fill(agent, keys, (at) => names[Math.floor((at * count) / keys)]!);
  await fill(agent, 100, () => 'probe');
}

async function fill(agent: AgentUnderTest, keys: number, namespaceOf: (key: number) => string): Promise<void> {
  const operations = Array.from({ length: keys }, (_, at) => rowsOf(at, namespaceOf(at))).flat();
  for (let first = 0; first < operations.length; first += OPERATIONS_PER_TXN)
    await agent.put('/v1/txn', JSON.stringify(operations.slice(first, first + OPERATIONS_PER_TXN)));
}

function rowsOf(at: number, Namespace: string): readonly object[] {
  const key = { KV: { Verb: 'set', Key: `k${at}`, Value: VALUE, Namespace } };
  if (at % 10 !== 0) return [key];
  const ID = `web${at}`;
  return [
    key,
    { Service: { Verb: 'set', Node: 'host', Service: { ID, Service: ID, Namespace } } },
    { Check: { Verb: 'set', Check: { Node: 'host', CheckID: ID, ServiceID: ID, Status: 'passing', Namespace } } },
  ];
}

async function measure(agent: AgentUnderTest, requests: number): Promise<readonly string[]> {
  await pause(SETTLE_MS);
  const cells = [figure(agent.memoryMiB())];
  for (const { line, share = 1 } of Object.values(REQUESTS)) {
    const count = Math.ceil(requests * share);
    await repeat(agent, line, 'warm', Math.ceil(count / 4));
    const before = agent.cpuSeconds();
    await repeat(agent, line, 'run', count);
    cells.push(figure(((agent.cpuSeconds() - before) * 1e6) / count));
  }
  return cells;
}

/** A parameter that differs each time keeps the server from using a cached response. */
async function repeat(agent: AgentUnderTest, line: string, round: string, count: number): Promise<void> {
  const [method, path] = line.split(' ') as [string, string];
  let sent = 0;
  const client = async (): Promise<void> => {
    while (sent < count) {
      const target = `${path}&${round}=${sent++}`;
      await (method === 'PUT' ? agent.put(target, String(sent)) : agent.download(target));
    }
  };
  await Promise.all(Array.from({ length: CLIENTS }, client));
}
