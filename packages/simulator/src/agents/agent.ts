import { setMaxListeners } from 'node:events';
import type * as Files from 'node:fs';
import { dirname, join } from 'node:path';
import type * as Launcher from '@tribune/launcher';
import type { Machine } from '../machine/machine';
import type { SimProcess } from '../machine/process';

/** This is `tribune agent` without the tuning of V8 and of the host's resolver. */
const PROGRAM = join(dirname(require.resolve('@tribune/launcher')), 'agent/run-agent.js');
const CONFIG_FILE = '/tmp/agent.json';

/** The production agent on a simulated machine, through all its restarts. */
export class SimAgent {
  /** Why it has ended when nothing told it to. */
  readonly failures: string[] = [];
  private current: SimProcess | undefined;
  private exit = new AbortController();
  private isStopping = false;

  constructor(
    readonly machine: Machine,
    readonly isServer: boolean,
    private readonly settings: object,
  ) {}

  get name(): string {
    return this.machine.name;
  }

  get process(): SimProcess {
    if (!this.current) throw new Error(`${this.name} has never been started`);
    return this.current;
  }

  /** Aborts when the current process ends. */
  get exited(): AbortSignal {
    return this.exit.signal;
  }

  start(): void {
    const started = (this.current = this.machine.spawn());
    const exit = (this.exit = new AbortController());
    setMaxListeners(0, exit.signal);
    this.isStopping = false;
    started.atExit(() => {
      const { error } = started.uncaught ?? {};
      if (started.uncaught) this.failures.push(error instanceof Error ? error.stack! : String(error));
      started.timeline.after(0, () => exit.abort());
    });
    started.after(0, () => void this.run(started));
  }

  /** Sends SIGTERM, and waits for the end. */
  async stop(): Promise<void> {
    this.isStopping = true;
    this.process.signal('SIGTERM');
    if (this.process.isAlive) await new Promise((resolve) => this.exited.addEventListener('abort', resolve));
  }

  private async run(started: SimProcess): Promise<void> {
    started.require<typeof Files>('node:fs').writeFileSync(CONFIG_FILE, JSON.stringify(this.settings));
    const code = await started.require<typeof Launcher>(PROGRAM).runAgent([`-config-file=${CONFIG_FILE}`]);
    if (code === 0 && this.isStopping) started.kill();
    else started.fail(new Error([`the agent has exited with code ${code}`, ...started.lastLines].join('\n    ')));
  }
}
