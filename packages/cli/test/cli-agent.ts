import { runAgent } from '@tribune/launcher';
import { freePort, TestAgent } from '@tribune/testkit';
import { run } from '../src/run';
import { FakeTerminal } from './fake-terminal';

export interface Outcome {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** A whole `agent -dev` in this process, and a command line that talks to it. */
export class CliAgent extends TestAgent {
  private readonly begun: { readonly terminal: FakeTerminal; readonly ended: Promise<number> }[] = [];
  private readonly silence = jest.spyOn(process.stdout, 'write').mockReturnValue(true);
  private readonly ended: Promise<number>;

  private constructor(
    private readonly port: number,
    otherPorts: string,
    hcl: string,
    token: string,
  ) {
    super(`ports { http = ${port} ${otherPorts} serf_wan = 0 }\nnode_name = "here"`, token);
    this.configure(hcl);
    this.ended = runAgent(['-dev', '-log-level=err', this.configFlag]);
  }

  /** The token is for all requests and commands. Without a port for gRPC or DNS, there is no such listener. */
  static async start(hcl = '', token = '', grpc = 0, dns = 0): Promise<CliAgent> {
    const [port, server, serf] = [await freePort(), await freePort(), await freePort()];
    const agent = new CliAgent(port, `dns = ${dns} grpc = ${grpc} server = ${server} serf_lan = ${serf}`, hcl, token);
    // With access control, the agent would need a token of its own to complete its node.
    await (token === '' ? agent.whenRegistered('here') : agent.whenAlive('here'));
    return agent;
  }

  get address(): string {
    return `127.0.0.1:${this.port}`;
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

  /** Ends the commands that a failed test left behind, then the agent. */
  protected async end(): Promise<void> {
    for (const { terminal } of this.begun) terminal.pressCtrlC();
    await Promise.all(this.begun.map(({ ended }) => ended));
    // The agent can close the connection before it responds.
    await this.put('/v1/agent/leave').catch(() => undefined);
    await this.ended;
    this.silence.mockRestore();
  }
}
