/** `node bin/mesh.mjs`: an Envoy proxy with many upstreams, and instances that change all the time. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { AgentUnderTest } from './agents/agent';
import { startServer } from './agents/cluster';
import { TRIBUNE } from './agents/comparison';
import { ProxyClient } from './load/proxy-client';

const USAGE = `One server of each program with one sidecar. Both get the same changes of instances at the same time.
  --bin COMMAND       Tribune; default: the build of this repository
  --beside COMMAND    the other program; default: consul
  --turns 3           with new agents each
  --seconds 60        duration of one measurement
  --upstreams 50      services that the sidecar calls, each with four instances
  --every 100         milliseconds between two changes
`;

const PORTS = [21_600, 22_600] as const;
const NODES = 4;
/** The proxy has its whole configuration then. */
const SETTLE_MS = 15_000;
const MEMORY_CHECK_MS = 1_000;

interface Size {
  readonly upstreams: number;
  readonly everyMs: number;
  readonly seconds: number;
}

export async function main(argv: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...argv],
    options: {
      bin: { type: 'string', default: TRIBUNE },
      beside: { type: 'string', default: 'consul' },
      turns: { type: 'string', default: '3' },
      seconds: { type: 'string', default: '60' },
      upstreams: { type: 'string', default: '50' },
      every: { type: 'string', default: '100' },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) return void process.stdout.write(USAGE);
  const size = { upstreams: Number(values.upstreams), everyMs: Number(values.every), seconds: Number(values.seconds) };
  console.log('| program | CPU, % of a core | memory, MiB: mean | highest | endpoints sent |');
  console.log('| --- | --- | --- | --- | --- |');
  for (let turn = 0; turn < Number(values.turns); turn++) {
    const programs = { tribune: values.bin, consul: values.beside };
    const folder = mkdtempSync(join(tmpdir(), 'tribune-mesh-'));
    const started = Object.entries(programs).map(([name, binary], i) => start(name, binary, folder, PORTS[i]!));
    const agents = await Promise.all(started);
    try {
      const rows = await Promise.all(Object.keys(programs).map((name, i) => measure(name, agents[i]!, size)));
      console.log(rows.join('\n'));
    } finally {
      await Promise.all(agents.map((agent) => agent.stop()));
      rmSync(folder, { recursive: true, force: true });
    }
  }
}

function start(name: string, binary: string, folder: string, port: number): Promise<AgentUnderTest> {
  const ports = { http: port, dns: port + 1, serf_lan: port + 2, serf_wan: port + 3, server: port + 4, grpc: port + 5 };
  return startServer(binary, join(folder, name), port, { ports, connect: { enabled: true }, limits: {} });
}

async function measure(name: string, agent: AgentUnderTest, { upstreams, everyMs, seconds }: Size): Promise<string> {
  for (let i = 0; i < upstreams * NODES; i++) await register(agent, upstreams, i);
  await registerSidecar(agent, upstreams);
  const proxy = new ProxyClient(agent.httpPort + 5, agent.name, 'web-sidecar-proxy');
  const changes = new Changes(agent, upstreams, everyMs);
  const running = changes.run();
  await pause(SETTLE_MS);
  const before = { cpu: agent.cpuSeconds(), ms: performance.now(), endpoints: proxy.endpoints };
  const memory: number[] = [];
  for (let passed = 0; passed < seconds * 1_000; passed += MEMORY_CHECK_MS) {
    await pause(MEMORY_CHECK_MS);
    memory.push(agent.residentMiB());
  }
  const cpu = (agent.cpuSeconds() - before.cpu) / ((performance.now() - before.ms) / 1_000);
  changes.stop();
  await running;
  proxy.close();
  const mean = memory.reduce((sum, mib) => sum + mib, 0) / memory.length;
  const cells = [(cpu * 100).toFixed(1), mean.toFixed(0), Math.max(...memory).toFixed(0)];
  return `| ${[name, ...cells, proxy.endpoints - before.endpoints].join(' | ')} |`;
}

/** Changes the health of one instance after the other. */
class Changes {
  private isStopped = false;

  constructor(
    private readonly agent: AgentUnderTest,
    private readonly upstreams: number,
    private readonly everyMs: number,
  ) {}

  stop(): void {
    this.isStopped = true;
  }

  async run(): Promise<void> {
    const startMs = performance.now();
    for (let i = 0; !this.isStopped; i++) {
      await pause(Math.max(0, startMs + i * this.everyMs - performance.now()));
      const isFailing = Math.floor(i / (this.upstreams * NODES)) % 2 === 0;
      await register(this.agent, this.upstreams, i, isFailing ? 'critical' : 'passing');
    }
  }
}

/** An instance of an upstream: the sidecar in front of it, and its check. */
async function register(agent: AgentUnderTest, upstreams: number, i: number, status = 'passing'): Promise<void> {
  const node = Math.floor(i / upstreams) % NODES;
  const name = `s${i % upstreams}`;
  const service = {
    ...{ ID: `${name}-proxy`, Service: `${name}-sidecar-proxy`, Kind: 'connect-proxy', Port: 20_000 + (i % upstreams) },
    Proxy: { DestinationServiceName: name, DestinationServiceID: name },
  };
  const check = { CheckID: `${name}-check`, Name: 'health', ServiceID: service.ID, Status: status };
  const registration = { Node: `node-${node}`, Address: `10.0.0.${node + 1}`, Service: service, Check: check };
  await agent.put('/v1/catalog/register', JSON.stringify(registration));
}

async function registerSidecar(agent: AgentUnderTest, upstreams: number): Promise<void> {
  const Upstreams = Array.from({ length: upstreams }, (_, i) => ({
    DestinationName: `s${i}`,
    LocalBindPort: 12_000 + i,
  }));
  const Connect = { SidecarService: { Proxy: { Upstreams } } };
  await agent.put('/v1/agent/service/register', JSON.stringify({ Name: 'web', Port: 8080, Connect }));
}
