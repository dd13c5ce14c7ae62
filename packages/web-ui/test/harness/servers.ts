import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually } from '@tribune/testkit';

const DIST = join(__dirname, '../../../../dist');
/** Each server has its ports in a block of this length. */
const BLOCK = 10;

interface ServersOptions {
  /** @default 3 */
  readonly count?: number;
  /** @default dc1 */
  readonly datacenter?: 'dc1' | 'dc2';
  /** Further configuration. @default no access control */
  readonly hcl?: string;
}

const FIRST_PORTS = { dc1: 21_000, dc2: 21_500 };

/** Servers without data. One can be killed, and started again with what it has. */
export class Servers {
  private readonly folder = mkdtempSync(join(tmpdir(), 'tribune-ui-'));
  private readonly running = new Map<number, ChildProcess>();

  private readonly count: number;
  private readonly datacenter: 'dc1' | 'dc2';
  private readonly firstPort: number;

  constructor(private readonly options: ServersOptions = {}) {
    this.count = options.count ?? 3;
    this.datacenter = options.datacenter ?? 'dc1';
    this.firstPort = FIRST_PORTS[this.datacenter];
    for (let at = 0; at < this.count; at++) this.start(at);
  }

  url = (at: number): string => `http://127.0.0.1:${this.firstPort + at * BLOCK}`;

  start(at: number): void {
    const http = this.firstPort + at * BLOCK;
    const ports = `ports { http = ${http} dns = ${http + 1} grpc = -1 grpc_tls = -1 serf_lan = ${http + 2} serf_wan = ${http + 4} server = ${http + 3} }`;
    const others = Array.from({ length: this.count }, (_, one) => `"127.0.0.1:${this.firstPort + one * BLOCK + 2}"`);
    const cluster = `server = true bootstrap_expect = ${this.count} retry_join = [${others}] retry_interval = "1s"`;
    const place = `datacenter = "${this.datacenter}" node_name = "s${at}" bind_addr = "127.0.0.1" data_dir = "${join(this.folder, String(at))}"`;
    const hcl = `${place} ${cluster} ui_config { enabled = true } ${ports} ${this.options.hcl ?? ''}`;
    const program = ['--require', join(DIST, 'end-with-parent.cjs'), join(DIST, 'tribune.js')];
    // The pipe ends the server with this process.
    const server = spawn(process.execPath, [...program, 'agent', '-hcl', hcl], {
      stdio: ['pipe', 'ignore', 'inherit'],
    });
    this.running.set(at, server);
  }

  async joinWan(others: Servers): Promise<void> {
    const answer = await fetch(`${this.url(0)}/v1/agent/join/127.0.0.1:${others.firstPort + 4}?wan=1`, {
      method: 'PUT',
    });
    if (!answer.ok) throw new Error(`The datacenters do not join: ${await answer.text()}`);
  }

  async kill(at: number): Promise<void> {
    const server = this.running.get(at)!;
    this.running.delete(at);
    server.kill('SIGKILL');
    if (server.exitCode === null && server.signalCode === null) await once(server, 'exit');
  }

  /** The one that the others name. */
  leader(): Promise<number> {
    return eventually('a leader', async () => {
      const named = await Promise.all([...this.running.keys()].map((at) => this.namedBy(at)));
      const [first] = named;
      return first !== undefined && this.running.has(first) && named.every((one) => one === first) && first;
    });
  }

  /** Waits until the server reaches a leader, and then writes once. */
  async register(at: number, service: string): Promise<void> {
    const body = JSON.stringify({ Node: 'n', Address: '10.0.0.1', Service: { Service: service } });
    await eventually('a consistent read', async () => (await fetch(`${this.url(at)}/v1/catalog/nodes?consistent`)).ok);
    const answer = await fetch(`${this.url(at)}/v1/catalog/register`, { method: 'PUT', body });
    if (!answer.ok) throw new Error(`${service} could not be registered: ${await answer.text()}`);
  }

  async close(): Promise<void> {
    await Promise.all([...this.running.keys()].map((at) => this.kill(at)));
    rmSync(this.folder, { recursive: true, force: true });
  }

  private async namedBy(at: number): Promise<number | undefined> {
    const answer = await fetch(`${this.url(at)}/v1/status/leader`).catch(() => undefined);
    const port = Number(
      answer?.ok
        ? String(await answer.json())
            .split(':')
            .at(-1)
        : 0,
    );
    return port > 0 ? (port - 3 - this.firstPort) / BLOCK : undefined;
  }
}
