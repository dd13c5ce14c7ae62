import { execFile } from 'node:child_process';
import { setMaxListeners } from 'node:events';
import { promisify } from 'node:util';
import { PORTS, TOKENS, type Agent } from '@tribune/simulator/real-agents';

const SCRIPT_MS_MAX = 10 * 60_000;
const SSH_OPTIONS = [
  'BatchMode=yes',
  'ControlMaster=auto',
  'ControlPersist=120',
  'ControlPath=~/.ssh/tribune-%C',
  'ServerAliveInterval=15',
].map((option) => `-o${option}`);
/** Scripts run in this directory, below root's home. */
const DIRECTORY = 'tribune-endurance';

const execute = promisify(execFile);

/** A machine runs one agent under systemd, and accepts SSH connections as root. */
export class Machine implements Agent {
  readonly ports = PORTS;
  /** Clients are not told when the agent restarts, so this signal never aborts. */
  readonly exited: AbortSignal = new AbortController().signal;
  /** Only the simulator's other checkers read the next three. `watchUsage` observes the real process. */
  readonly failures = [];
  readonly nodeId = undefined;
  readonly resources = { sockets: NaN };

  constructor(
    readonly name: string,
    readonly address: string,
    readonly isServer: boolean,
  ) {
    setMaxListeners(0, this.exited);
  }

  /** Runs a script with the operator's token, and stops at the first command that fails. Returns all its output. */
  async run(script: string): Promise<string> {
    const words = [...SSH_OPTIONS, `root@${this.address}`, `bash -e -o pipefail -c 'eval "$(cat)"' 2>&1`];
    const ssh = execute('ssh', words, { timeout: SCRIPT_MS_MAX });
    const variables = `CONSUL_HTTP_TOKEN=${TOKENS.operator} TRIBUNE_CLOUD_METADATA=off`;
    ssh.child
      .stdin!.on('error', () => undefined)
      .end(`mkdir -p ${DIRECTORY}; cd ${DIRECTORY}; export ${variables}\n${script}`);
    try {
      return (await ssh).stdout.trim();
    } catch (error) {
      const { stdout, stderr } = error as { stdout: string; stderr: string };
      throw new Error(`"${script.split('\n')[0]}" failed on ${this.name}: ${stdout.slice(-2_000)}${stderr}`);
    }
  }

  async upload(paths: readonly string[]): Promise<void> {
    await execute('scp', [...SSH_OPTIONS, ...paths, `root@${this.address}:${DIRECTORY}/`]);
  }

  /** Writes a file below `/etc/tribune.d` that only root and the agent can read. An object is written as JSON. */
  async configure(name: string, content: string | object): Promise<void> {
    const text = typeof content === 'string' ? content : JSON.stringify(content);
    await this.run(`install -D -m 640 -g tribune /dev/stdin /etc/tribune.d/${name} <<'END'\n${text}\nEND`);
  }
}
