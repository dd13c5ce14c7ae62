import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { tlsPathsIn } from '@tribune/testkit';
import { portsFrom, type AgentUnderTest } from '../agents/agent';
import { TRIBUNE } from '../agents/comparison';
import type { Latencies } from '../measure';
import { type Cluster, SECURED, startCluster } from '../agents/cluster';
import { PREFIX, type Application } from './application';
import { overEtcd, startSecuredEtcd } from './etcd';
import { overGrpc, overHttp } from './tribune';
import { compare, WORKLOADS } from './workloads';

const HELP = `usage: grpc.mjs [options]
  --etcd PATH     the program, with etcdctl beside it, or "none" (default: etcd)
  --seconds N     the time for each row, including its warm-up (default: 6)
  --watchers N    (default: 1000)
  --only REGEX    selects rows, such as "read at the leader"
  --port N        the first of 40 ports (default: 21000)`;

const OPTIONS = {
  etcd: { type: 'string', default: 'etcd' },
  seconds: { type: 'string', default: '6' },
  watchers: { type: 'string', default: '1000' },
  only: { type: 'string', default: '' },
  port: { type: 'string', default: '21000' },
  help: { type: 'boolean' },
} as const;
type Options = Readonly<Record<Exclude<keyof typeof OPTIONS, 'help'>, string>>;

const PLACES = ['the leader', 'a follower', 'a client agent'];
const RULES = `key_prefix "${PREFIX}" { policy = "write" } session "leased" { policy = "write" }`;
const TOKEN = randomUUID();

const tlsPorts = (first: number) => ({ https: first + 5, grpc_tls: first + 6 });
const SETTINGS = { limits: { http_max_conns_per_client: 20_000, grpc_max_conns_per_client: 20_000 } };

export async function main(args: string[]): Promise<void> {
  const { values: options } = parseArgs({ args, options: OPTIONS });
  if (options.help) return console.log(HELP);
  const hasEtcd = options.etcd !== 'none';
  if (hasEtcd) console.log(execFileSync(options.etcd, ['--version'], { encoding: 'utf8' }).split('\n')[0]);
  const directory = mkdtempSync(join(tmpdir(), 'tribune-grpc-'));
  const started: AgentUnderTest[] = [];
  const members: { stop(): Promise<unknown> }[] = [];
  try {
    const cluster = await startTribune(directory, Number(options.port), started);
    const agents = [cluster.leader, cluster.follower, cluster.clients[0]!];
    const ca = readFileSync(tlsPathsIn(cluster.directory).ca_file);
    const etcdPorts = hasEtcd ? (await startSecuredEtcd(options.etcd, cluster.directory, ca, members)).slice(0, 2) : [];
    console.log('| median ms (p99) | gRPC / HTTP | HTTP | gRPC | etcd |\n| --- | --- | --- | --- | --- |');
    for (const [at, place] of PLACES.entries())
      await measureAt(place, await applicationsAt(agents[at]!, etcdPorts[at], ca), options);
  } finally {
    await Promise.all([...started, ...members].map((one) => one.stop()));
    rmSync(directory, { recursive: true, force: true });
  }
}

async function startTribune(folder: string, port: number, started: AgentUnderTest[]): Promise<Cluster> {
  const cluster = await startCluster(
    TRIBUNE,
    { folder, port, started },
    {
      ...SECURED,
      clientAgents: 1,
      settings: SETTINGS,
      portsOf: (index) => ({ ...portsFrom(port + 10 * index), ...tlsPorts(port + 10 * index) }),
    },
  );
  const client = cluster.clients[0]!;
  await client.put('/v1/acl/policy', JSON.stringify({ Name: 'application', Rules: RULES }));
  await client.put('/v1/acl/token', JSON.stringify({ SecretID: TOKEN, Policies: [{ Name: 'application' }] }));
  return cluster;
}

async function applicationsAt(
  { httpPort }: AgentUnderTest,
  etcdPort: number | undefined,
  ca: Buffer,
): Promise<readonly Application[]> {
  const { https, grpc_tls } = tlsPorts(httpPort);
  const token = `Bearer ${TOKEN}`;
  const own = [await overHttp({ port: https, ca, token }), await overGrpc({ port: grpc_tls, ca, token })];
  return etcdPort === undefined ? own : [...own, await overEtcd(etcdPort, ca)];
}

const cell = (latencies: Latencies | undefined): string =>
  latencies ? `${latencies.percentile(50).toFixed(2)} (${latencies.percentile(99).toFixed(1)})` : '';

async function measureAt(place: string, applications: readonly Application[], options: Options): Promise<void> {
  for (const [name, prepare] of Object.entries(WORKLOADS)) {
    const row = `${name} at ${place}`;
    if (!new RegExp(options.only).test(row)) continue;
    const workloads = await Promise.all(applications.map((one) => prepare(one, Number(options.watchers))));
    const [http, grpc, etcd] = await compare(workloads, Number(options.seconds) * 1_000);
    const ratio = grpc!.percentile(50) / http!.percentile(50);
    console.log(`| ${[row, ratio.toFixed(2), cell(http), cell(grpc), cell(etcd)].join(' | ')} |`);
    for (const workload of workloads) workload.close?.();
  }
  for (const application of applications) application.close();
}
