import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '@tribune/testkit';
import { run } from '../../client-program';
import type { Sandbox } from '../sandbox';
import { curlWith, type Shell } from '../shell';

const SCRIPT = join(__dirname, 'host.sh');

/** Keeps exported variables from one script to the next, as an operator's terminal does. */
const SESSION = `exec 2>&1; cd; . ./.exports; exports=$(export -p)
trap '[ "$exports" = "$(export -p)" ] || { export -p > ~/.exports.$$; mv ~/.exports.$$ ~/.exports; }' EXIT`;

interface RequestOptions {
  readonly body?: object | undefined;
  readonly token?: string;
}

/** A host is a Debian with a running systemd, an address, and a disk in memory that survives reboots. */
export class Host implements Shell {
  private stopped: Promise<unknown> | undefined;

  private constructor(
    readonly name: string,
    readonly address: string,
    private readonly sandbox: Sandbox,
  ) {}

  static async create(name: string, address: string, sandbox: Sandbox): Promise<Host> {
    const host = new Host(name, address, sandbox);
    await run(...host.command('create', address));
    await host.boot();
    return host;
  }

  /** Runs a script as root without a terminal, and stops at the first command that fails. Returns all its output. */
  async run(script: string, ...words: readonly string[]): Promise<string> {
    const shell = ['bash', '-e', '-o', 'pipefail', '-c', `${SESSION}\n${script}`, 'bash', ...words];
    return run(...this.command('enter', ...shell)).catch((error: Error) => {
      const { stdout, stderr } = error.cause as { stdout: string; stderr: string };
      throw new Error(`On ${this.name}:\n${script}\n${stdout.slice(-4000)}${stderr}`);
    });
  }

  /** Writes a file, and creates its directory. An object is written as JSON. */
  async write(path: string, content: string | object): Promise<void> {
    const text = typeof content === 'string' ? content : JSON.stringify(content);
    await this.run('mkdir -p "$(dirname "$1")"; printf %s "$2" > "$1"', path, text);
  }

  /** Runs a script in the background, as a service with this name. */
  async start(unit: string, script: string): Promise<void> {
    await this.write(`/run/${unit}.sh`, `. ./.exports\n${script}`);
    await this.run(`systemd-run --quiet --collect --same-dir --unit=${unit} bash /run/${unit}.sh`);
  }

  /** Sends a request to the host's agent, by default with the token of the operator's terminal. */
  async request<T>(method: string, path: string, { body, token }: RequestOptions = {}): Promise<T> {
    const script = `${curlWith(token)} --max-time 60 -X ${method} --data-raw "$1" "http://127.0.0.1:8500/v1$2"`;
    return JSON.parse(await this.run(script, JSON.stringify(body) ?? '', path)) as T;
  }

  async property(name: string, unit = 'tribune'): Promise<string> {
    return (await this.run(`systemctl show --value --property=${name} ${unit}`)).trim();
  }

  journal(unit = 'tribune'): Promise<string> {
    return this.run(`journalctl --sync; journalctl --output=cat --unit=${unit}`);
  }

  async reboot(): Promise<void> {
    await this.run('systemd-run --quiet --on-active=1 --timer-property=AccuracySec=1ms systemctl poweroff');
    await this.stopped;
    await this.boot();
  }

  /** Returns where the test itself can open a file of this host. */
  pathOf(path: string): string {
    const { directory } = this.sandbox;
    const pid = readFileSync(join(directory, 'pid'), 'utf8').trim();
    return join('/proc', pid, 'root', directory, 'hosts', this.name, 'root', path);
  }

  /** Leaves only this much free space on the host's disk. */
  async shrinkDisk(freeMiB: number): Promise<void> {
    const script = `mount -o remount,size=$(($(df -m --output=used "$1" | tail -1) + ${freeMiB}))m "$1"`;
    await this.sandbox.run(script, `hosts/${this.name}`);
  }

  /** Drops all packets from and to this host. Its interface stays up, so its programs get no error. */
  async cutLink(): Promise<void> {
    await this.sandbox.run('ip link set dev "$1" nomaster', this.name);
  }

  async restoreLink(): Promise<void> {
    await this.sandbox.run('ip link set dev "$1" master lan', this.name);
  }

  private async boot(): Promise<void> {
    const system = spawn(...this.command('boot'), { stdio: ['ignore', 'ignore', 'pipe'] });
    let problems = '';
    system.stderr.on('data', (text: Buffer) => (problems += text.toString()));
    this.stopped = once(system, 'exit');
    const state = (): Promise<string> => this.run('systemctl is-system-running --wait || true');
    await eventually(`the boot of ${this.name}`, async () => /^(running|degraded)$/m.test(await state()), {
      pauseMs: 500,
      details: () => problems,
    });
  }

  private command(action: string, ...words: readonly string[]): [string, string[]] {
    return this.sandbox.command('bash', SCRIPT, action, this.name, ...words);
  }
}
