import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type AgentProcess, eventually, TOKENS, TRIBUNE } from '@tribune/testkit';
import { run, RunningClient } from '../client-program';

export const CONSUL = process.env.CONSUL_BINARY ?? 'consul';
export const MANAGEMENT = TOKENS.operator;

/** A node with one configuration and one `data_dir`, on which either program can run. */
export class Machine {
  private consul: RunningClient | undefined;
  private earlierOutput = '';

  constructor(readonly agent: AgentProcess) {}

  get name(): string {
    return this.agent.name;
  }

  /** For commands of both programs. */
  get environment(): Record<string, string> {
    const { host, ports } = this.agent;
    return { CONSUL_HTTP_ADDR: `${host}:${ports.http}`, CONSUL_HTTP_TOKEN: MANAGEMENT, CHECKPOINT_DISABLE: '1' };
  }

  /** The log of everything that has run here. */
  get output(): string {
    return this.earlierOutput + this.currentOutput;
  }

  get currentOutput(): string {
    return this.consul?.output ?? (this.agent.isRunning ? this.agent.process.output : '');
  }

  startConsul(): this {
    const { environment, agent } = this;
    this.consul = new RunningClient(CONSUL, ['agent', `-config-file=${join(agent.folder, 'agent.json')}`], {
      environment: { CHECKPOINT_DISABLE: environment['CHECKPOINT_DISABLE']! },
    });
    return this;
  }

  startTribune(...flags: string[]): this {
    this.agent.start(...flags);
    return this;
  }

  async stop(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const process = this.consul ?? (this.agent.isRunning ? this.agent.process : undefined);
    await process?.stop(signal);
    this.earlierOutput += process?.output ?? '';
    this.consul = undefined;
  }

  async leave(): Promise<void> {
    await this.consulCommand('leave');
    await this.stop('SIGTERM');
  }

  /** Resolves when Tribune has a vote in Consul's Raft group, so that the next server may be replaced. */
  follows(): Promise<void> {
    return this.says('follows Consul');
  }

  /** Resolves when Tribune gives this reason for not being ready. */
  async says(reason: string): Promise<void> {
    await eventually(`${this.name} says "${reason}"`, async () =>
      (await this.agent.http.send('GET', '/readyz')).text.includes(reason),
    );
  }

  /** Resolves when Tribune has caught up with a leader of its own. */
  async isReady(): Promise<void> {
    await eventually(
      `${this.name} is ready`,
      async () => (await this.agent.http.send('GET', '/readyz')).status === 200,
    );
  }

  consulCommand(...args: string[]): Promise<string> {
    return run(CONSUL, args, { environment: this.environment });
  }

  tribuneCommand(...args: string[]): Promise<string> {
    return run(process.execPath, [TRIBUNE, ...args], { environment: this.environment });
  }

  /** Returns the path. This is quicker than the command, which starts a process. */
  async saveSnapshot(path: string): Promise<string> {
    const { host, ports } = this.agent;
    const response = await fetch(`http://${host}:${ports.http}/v1/snapshot`, {
      headers: { 'X-Consul-Token': MANAGEMENT },
    });
    if (!response.ok) throw new Error(`the snapshot of ${this.name}: ${await response.text()}`);
    await writeFile(path, await response.bytes());
    return path;
  }

  /** A request with the management token, which must succeed. */
  async api<T = unknown>(method: string, path: string, body?: unknown): Promise<T> {
    const data = typeof body === 'object' ? JSON.stringify(body) : (body as string | undefined);
    const { status, text } = await this.agent.http.send(method, path, data, { 'X-Consul-Token': MANAGEMENT });
    if (status !== 200) throw new Error(`${method} ${path} at ${this.name}: ${status} ${text}`);
    return (text === '' ? undefined : JSON.parse(text)) as T;
  }
}
