import { readdirSync, readFileSync } from 'node:fs';
import { Agent as HttpAgent, request } from 'node:http';
import { type AgentProcess, eventually, PermanentError, type AgentPorts } from '@tribune/testkit';
import { cpuSeconds } from '../measure';

export interface Response {
  readonly status: number;
  readonly index: string;
  readonly body: string;
}

/** All agents of both programs have these settings. */
export const SETTINGS = {
  log_level: 'warn',
  limits: { http_max_conns_per_client: 10_000 },
  performance: { raft_multiplier: 1 },
};

const START_TIMEOUT_MS = 60_000;
const KILL_AFTER_MS = 5_000;

/** An agent of either program, and what can be measured of it. Both get the same configuration. */
export class AgentUnderTest {
  private readonly connections = new HttpAgent({ keepAlive: true, maxSockets: Infinity });
  /** The time from this object's creation to the first committed write. */
  startupMs = 0;
  private readonly createdMs = performance.now();

  readonly name: string;
  readonly httpPort: number;

  constructor(private readonly agent: AgentProcess) {
    this.name = agent.name;
    this.httpPort = agent.ports.http;
  }

  get dnsPort(): number {
    return this.httpPort + 1;
  }

  get url(): string {
    return `http://127.0.0.1:${this.httpPort}`;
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

  /** Returns the most resident memory that the agent's processes have had, in MiB. */
  peakMiB(): number {
    return treeMiB(this.pid, 'status', 'VmHWM');
  }

  /** Of the agent and all its child processes so far. */
  cpuSeconds(): number {
    return treeCpuSeconds(this.pid);
  }

  get pid(): number {
    return this.agent.process.pid;
  }

  /** Bytes that the agent has had written to disks. */
  writtenBytes(): number {
    return Number(/^write_bytes: (\d+)$/m.exec(readFileSync(`/proc/${this.pid}/io`, 'utf8'))![1]);
  }

  kill(): void {
    void this.agent.kill();
  }

  async stop(): Promise<void> {
    this.connections.destroy();
    await this.agent.process.stop('SIGTERM', KILL_AFTER_MS);
  }

  async firstWrite(): Promise<void> {
    const serves = async (): Promise<boolean> => {
      if (!this.agent.isRunning) throw new PermanentError('it has ended');
      return [200, 404].includes((await this.send('GET', '/v1/kv/ready?consistent')).status);
    };
    const details = (): string => this.agent.process.output.slice(-4_000);
    await eventually(`${this.name} starts`, serves, { timeoutMs: START_TIMEOUT_MS, pauseMs: 20, details });
    await this.put('/v1/kv/ready', 'x');
    this.startupMs = performance.now() - this.createdMs;
  }
}

/** The proportional set size of a process and all its descendants. */
export const treeMemoryMiB = (root: number): number => treeMiB(root, 'smaps_rollup', 'Pss');

const treeMiB = (root: number, file: string, field: string): number =>
  processTree(root)
    .map((pid) => new RegExp(`^${field}:\\s+(\\d+) kB$`, 'm').exec(readOrEmpty(`/proc/${pid}/${file}`))?.[1] ?? '0')
    .reduce((sum, kib) => sum + Number(kib) / 1024, 0);

export const treeCpuSeconds = (root: number): number =>
  processTree(root).reduce((sum, pid) => sum + cpuSeconds(pid), 0);

/** Returns a process and all its descendants, parents first. */
export function processTree(root: number): readonly number[] {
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

/** Returns the `ports` setting of an agent without gRPC, which uses this port and the next four. */
export function portsFrom(port: number): AgentPorts & { readonly grpc_tls: number } {
  return {
    http: port,
    dns: port + 1,
    grpc: -1,
    grpc_tls: -1,
    serf_lan: port + 2,
    serf_wan: port + 3,
    server: port + 4,
  };
}
