import { execFile, spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { promisify } from 'node:util';
import { eventually, freePort } from '@tribune/testkit';

/** Whether a stock `serf` is on the PATH. Without it the recorded packets cover the wire format. */
export const hasStockSerf = spawnSync('serf', ['version']).status === 0;

const run = promisify(execFile);

interface StockMember {
  readonly name: string;
  readonly status: string;
  readonly tags: Readonly<Record<string, string>>;
}

/** A `serf agent` process and its RPC command line. */
export class StockAgent {
  private output = '';

  private constructor(
    readonly name: string,
    readonly port: number,
    private readonly rpcAddress: string,
    private readonly process: ChildProcess,
  ) {
    process.stdout?.on('data', (chunk: Buffer) => (this.output += chunk.toString()));
  }

  static async start(name: string, join: string, options: { key?: string; port?: number } = {}): Promise<StockAgent> {
    const port = options.port ?? (await freePort());
    const rpcAddress = `127.0.0.1:${await freePort()}`;
    const encrypt = options.key === undefined ? [] : ['-encrypt', options.key];
    const args = [
      '-node',
      name,
      '-bind',
      `127.0.0.1:${port}`,
      '-rpc-addr',
      rpcAddress,
      '-join',
      join,
      '-tag',
      'role=stock',
      // It answers the query `who`.
      '-event-handler',
      `query:who=printf ${name}`,
    ];
    const agent = new StockAgent(name, port, rpcAddress, spawn('serf', ['agent', ...args, ...encrypt]));
    await agent.says(/Serf agent running/);
    return agent;
  }

  /** Waits until `pattern` is in the agent's log. */
  async says(pattern: RegExp): Promise<void> {
    await eventually(`Serf logs ${pattern}`, () => pattern.test(this.output), { details: () => this.output });
  }

  /** How often `pattern`, with the flag g, is in the agent's log. */
  count(pattern: RegExp): number {
    return this.output.match(pattern)?.length ?? 0;
  }

  /** False when the command reports a failure. */
  succeeds(command: string, ...args: string[]): Promise<boolean> {
    return this.rpc(command, ...args).then(
      () => true,
      () => false,
    );
  }

  async rpc(command: string, ...args: string[]): Promise<string> {
    const { stdout } = await run('serf', [command, `-rpc-addr=${this.rpcAddress}`, ...args]);
    return stdout;
  }

  /** Binary arguments go through the shell's printf; zero bytes are impossible. */
  async rpcWithBytes(command: string, option: string, values: readonly (string | Uint8Array)[]): Promise<void> {
    const escaped = values.map((value) =>
      [...Buffer.from(value as string)].map((byte) => `\\${byte.toString(8).padStart(3, '0')}`).join(''),
    );
    const quoted = escaped.map((value) => `"$(printf '${value}')"`).join(' ');
    await run('sh', ['-c', `exec serf ${command} -rpc-addr=${this.rpcAddress} ${option} ${quoted}`]);
  }

  async members(): Promise<readonly StockMember[]> {
    return (JSON.parse(await this.rpc('members', '-format=json')) as { members: StockMember[] }).members;
  }

  async statusOf(name: string): Promise<string | undefined> {
    return (await this.members()).find((member) => member.name === name)?.status;
  }

  async membersAre(expected: Readonly<Record<string, string>>): Promise<void> {
    const wanted = JSON.stringify(Object.entries(expected).sort());
    const statuses = async (): Promise<string> =>
      JSON.stringify((await this.members()).map(({ name, status }) => [name, status]).sort());
    await eventually(async () => (await statuses()) === wanted);
  }

  async kill(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    if (this.process.exitCode !== null || this.process.signalCode !== null) return;
    this.process.kill(signal);
    await once(this.process, 'exit');
  }
}
