import { spawn, type ChildProcess } from 'node:child_process';
import { mkdirSync, openSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { Agent as HttpAgent, request } from 'node:http';
import { join } from 'node:path';
import { stopProcess } from '../clusters/child';
import { cpuSeconds } from '../measure';

export interface Response {
  readonly status: number;
  readonly index: string;
  readonly body: string;
}

const START_TIMEOUT_MS = 60_000;

/** A single server with a data directory of its own. Both programs get the same configuration. */
export class AgentUnderTest {
  private readonly connections = new HttpAgent({ keepAlive: true, maxSockets: Infinity });
  startupMs = 0;

  private constructor(
    readonly name: string,
    readonly httpPort: number,
    private readonly process: ChildProcess,
  ) {}

  get dnsPort(): number {
    return this.httpPort + 1;
  }

  get url(): string {
    return `http://127.0.0.1:${this.httpPort}`;
  }

  /** Resolves after the first committed write. */
  static async start(
    name: string,
    binary: string,
    folder: string,
    firstPort: number,
    settings: object = {},
  ): Promise<AgentUnderTest> {
    const home = join(folder, name);
    mkdirSync(home);
    const file = join(home, 'agent.json');
    writeFileSync(file, JSON.stringify({ ...configuration(name, home, firstPort), ...settings }));
    const log = openSync(join(home, 'log'), 'w');
    const [program = '', ...words] = binary.split(' ');
    // Consul would ask its maker for updates.
    const env = { ...process.env, CHECKPOINT_DISABLE: '1' };
    const startMs = performance.now();
    const child = spawn(program, [...words, 'agent', `-config-file=${file}`], { stdio: ['ignore', log, log], env });
    const agent = new AgentUnderTest(name, firstPort, child);
    await agent.firstWrite(startMs, join(home, 'log'));
    agent.startupMs = performance.now() - startMs;
    return agent;
  }

  send(method: string, path: string, body?: string): Promise<Response> {
    return new Promise((resolve, reject) => {
      const sent = request(this.url + path, { method, agent: this.connections }, (response) => {
        const chunks: Buffer[] = [];
        response.on('data', (chunk: Buffer) => chunks.push(chunk));
        response.on('end', () =>
          resolve({
            status: response.statusCode!,
            index: String(response.headers['x-consul-index']),
            body: Buffer.concat(chunks).toString(),
          }),
        );
      });
      sent.on('error', reject).end(body);
    });
  }

  /** Reads an answer to its end, and keeps nothing of it. */
  download(path: string): Promise<void> {
    return new Promise((resolve, reject) => {
      const sent = request(this.url + path, (response) => {
        if (response.statusCode !== 200) reject(new Error(`${this.name}: ${path} answered ${response.statusCode}`));
        response.on('error', reject).on('end', resolve).resume();
      });
      sent.on('error', reject).end();
    });
  }

  async put(path: string, body: string): Promise<void> {
    const { status, body: answer } = await this.send('PUT', path, body);
    if (status !== 200) throw new Error(`${this.name}: PUT ${path} answered ${status}: ${answer}`);
  }

  /** Proportional set size of the agent and all its child processes, in MiB. */
  memoryMiB(): number {
    return treeMemoryMiB(this.pid);
  }

  /** Resident memory of the agent and all its child processes, in MiB. What they share, such as the program, counts once. */
  residentMiB(): number {
    const kib = processTree(this.pid).map((pid) => {
      const usage = readOrEmpty(`/proc/${pid}/smaps_rollup`);
      const of = (name: string): number => Number(new RegExp(`^${name}: +(\\d+) kB$`, 'm').exec(usage)?.[1] ?? 0);
      return { own: of('Anonymous'), files: of('Rss') - of('Anonymous') };
    });
    return (kib.reduce((sum, { own }) => sum + own, 0) + Math.max(...kib.map(({ files }) => files))) / 1024;
  }

  /** Of the agent and all its child processes so far. */
  cpuSeconds(): number {
    return treeCpuSeconds(this.pid);
  }

  get pid(): number {
    return this.process.pid!;
  }

  /** Bytes that the agent has had written to disks. */
  writtenBytes(): number {
    return Number(/^write_bytes: (\d+)$/m.exec(readFileSync(`/proc/${this.pid}/io`, 'utf8'))![1]);
  }

  kill(): void {
    this.process.kill('SIGKILL');
  }

  async stop(): Promise<void> {
    this.connections.destroy();
    await stopProcess(this.process);
  }

  private async firstWrite(startMs: number, log: string): Promise<void> {
    for (;;) {
      const answer = await this.send('PUT', '/v1/kv/ready', 'x').catch(() => undefined);
      if (answer?.status === 200 && answer.body.trim() === 'true') return;
      const isLate = performance.now() - startMs > START_TIMEOUT_MS;
      if (this.process.exitCode !== null || isLate) throw new Error(`${this.name} did not start; see ${log}`);
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
  }
}

function configuration(name: string, home: string, port: number): object {
  return {
    server: true,
    bootstrap_expect: 1,
    data_dir: join(home, 'data'),
    node_name: name,
    bind_addr: '127.0.0.1',
    client_addr: '127.0.0.1',
    log_level: 'warn',
    limits: { http_max_conns_per_client: 10_000 },
    performance: { raft_multiplier: 1 },
    ports: {
      http: port,
      dns: port + 1,
      grpc: -1,
      grpc_tls: -1,
      serf_lan: port + 2,
      serf_wan: port + 3,
      server: port + 4,
    },
  };
}

/** The proportional set size of a process and all its descendants. */
export const treeMemoryMiB = (root: number): number =>
  processTree(root)
    .map((pid) => /^Pss: +(\d+) kB$/m.exec(readOrEmpty(`/proc/${pid}/smaps_rollup`))?.[1] ?? '0')
    .reduce((sum, kib) => sum + Number(kib) / 1024, 0);

export const treeCpuSeconds = (root: number): number =>
  processTree(root).reduce((sum, pid) => sum + cpuSeconds(pid), 0);

function processTree(root: number): readonly number[] {
  const parents = readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map((pid) => [Number(pid), Number(/^PPid:\s+(\d+)$/m.exec(readOrEmpty(`/proc/${pid}/status`))?.[1])] as const);
  const tree = [root];
  for (const pid of tree) tree.push(...parents.filter(([, parent]) => parent === pid).map(([child]) => child));
  return tree;
}

/** Processes can exit while they are listed. */
function readOrEmpty(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
