import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runAgent } from '@tribune/launcher';
import { eventually, freePort } from '@tribune/testkit';
import { run } from '../src/run';
import { FakeTerminal } from './fake-terminal';

export interface Outcome {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** A whole `agent -dev` in this process, and a command line that talks to it. */
export class TestAgent {
  private readonly begun: { readonly terminal: FakeTerminal; readonly ended: Promise<number> }[] = [];

  private constructor(
    readonly address: string,
    /** For all requests of the test and its commands; empty without access control. */
    private readonly token: string,
    private readonly folder: string,
    private readonly ended: Promise<number>,
    private readonly silence: jest.SpyInstance,
  ) {}

  /** Without a port for gRPC or DNS, there is no such listener. */
  static async start(hcl = '', token = '', grpc = 0, dns = 0): Promise<TestAgent> {
    const folder = mkdtempSync(join(tmpdir(), 'cli-'));
    const [port, server, serf] = [await freePort(), await freePort(), await freePort()];
    const config = join(folder, 'agent.hcl');
    writeFileSync(
      config,
      `ports { http = ${port} dns = ${dns} grpc = ${grpc} server = ${server} serf_lan = ${serf} serf_wan = 0 }\nnode_name = "here"\n${hcl}`,
    );
    const silence = jest.spyOn(process.stdout, 'write').mockReturnValue(true);
    const ended = runAgent(['-dev', '-log-level=err', `-config-file=${config}`]);
    const agent = new TestAgent(`127.0.0.1:${port}`, token, folder, ended, silence);
    const has = (path: string, text: string) => async () => (await agent.get(path).catch(() => '')).includes(text);
    await eventually(has('/v1/health/node/here', 'serfHealth'));
    // The agent completes the node that the leader has added. With access control it would need a token of its own.
    if (token === '') await eventually(has('/v1/catalog/node/here', 'consul-network-segment'));
    return agent;
  }

  /** Runs one command line to its end. */
  async run(...argv: string[]): Promise<Outcome> {
    const { terminal, ended } = this.begin(...argv);
    const code = await ended;
    return { code, stdout: terminal.stdout, stderr: terminal.stderr };
  }

  /** Starts one command line. */
  begin(...argv: string[]): { readonly terminal: FakeTerminal; readonly ended: Promise<number> } {
    const env = {
      PATH: process.env['PATH']!,
      SHELL: '/bin/sh',
      CONSUL_HTTP_ADDR: this.address,
      CONSUL_HTTP_TOKEN: this.token,
    };
    const terminal = new FakeTerminal({ env });
    const command = { terminal, ended: run(argv, terminal) };
    this.begun.push(command);
    return command;
  }

  /** A file that does not exist yet. */
  path(name: string): string {
    return join(this.folder, name);
  }

  async get(path: string): Promise<string> {
    return this.ask('GET', path);
  }

  async put(path: string, body = ''): Promise<string> {
    return this.ask('PUT', path, body);
  }

  /** Ends the commands that a failed test left behind, then the agent. */
  async stop(): Promise<void> {
    for (const { terminal } of this.begun) terminal.pressCtrlC();
    await Promise.all(this.begun.map(({ ended }) => ended));
    // The agent can close the connection before it responds.
    await this.put('/v1/agent/leave').catch(() => undefined);
    await this.ended;
    this.silence.mockRestore();
    rmSync(this.folder, { recursive: true, force: true });
  }

  private async ask(method: string, path: string, body?: string): Promise<string> {
    const headers = this.token === '' ? undefined : { 'X-Consul-Token': this.token };
    return (await fetch(`http://${this.address}${path}`, { method, body, headers })).text();
  }
}
