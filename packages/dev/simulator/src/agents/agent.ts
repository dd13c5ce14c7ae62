import { setMaxListeners } from 'node:events';
import type * as Files from 'node:fs';
import { join } from 'node:path';
import type * as Launcher from '@tribune/launcher';
import { File } from '../machine/disk';
import type { Machine } from '../machine/machine';
import { OWN_CHECKOUT, type Launch, type SimProcess } from '../machine/process';
import type { Agent } from './deployment';
import type { Resources } from './history';
import { APPLICATIONS_ADDRESS, DATA_DIR, PORTS } from './settings';

/** This is `tribune agent` without the tuning of V8 and of the host's resolver. */
const PROGRAM = 'packages/launcher/dist/agent/run-agent.js';

/** The production agent on a simulated machine, through all its restarts. */
export class SimAgent implements Agent {
  readonly ports = PORTS;
  /** Further files that it finds at each start, by path. */
  files: Readonly<Record<string, string>> = {};
  failures: string[] = [];
  /** Chooses the build and the sizes for each start. */
  launch = (): Launch => ({ checkout: OWN_CHECKOUT });
  private current: SimProcess | undefined;
  private exit = new AbortController();
  private isStopping = false;

  constructor(
    readonly machine: Machine,
    readonly isServer: boolean,
    /** The configuration of its next start. */
    public settings: object,
    /** The programs of one machine need different names. */
    private readonly program = 'agent',
  ) {
    machine.env.DOCKER_HOST = `tcp://${APPLICATIONS_ADDRESS}:${PORTS.docker}`;
  }

  get name(): string {
    return this.machine.name;
  }

  get process(): SimProcess {
    if (!this.current) throw new Error(`${this.name} has never been started`);
    return this.current;
  }

  get address(): string {
    return this.machine.address;
  }

  get nodeId(): string | undefined {
    const file = this.machine.disk.find(join(DATA_DIR, 'node-id'));
    return file instanceof File ? file.read().toString().trim() : undefined;
  }

  get resources(): Resources {
    const { timerCount: timers, sockets, collections } = this.process;
    return { timers, sockets: sockets.size, entries: collections.count() };
  }

  get exited(): AbortSignal {
    return this.exit.signal;
  }

  start(): void {
    const started = (this.current = this.machine.spawn(this.launch()));
    const exit = (this.exit = new AbortController());
    setMaxListeners(0, exit.signal);
    this.isStopping = false;
    started.atExit(() => {
      const { error } = started.uncaught ?? {};
      if (started.uncaught) this.failures.push(error instanceof Error ? error.stack! : String(error));
      started.timeline.after(0, () => exit.abort());
    });
    if (started.launch.checkout !== OWN_CHECKOUT) started.timeline.log(this.name, 'runs another build');
    started.after(0, () => void this.run(started));
  }

  /** Changes these settings for its next reload or start. */
  configure(settings: object): void {
    this.settings = { ...this.settings, ...settings };
    if (this.process.isAlive) this.writeFiles(this.process);
  }

  /** Writes these settings into its file, where they stay only until it is configured or started again. */
  misconfigure(mistake: object): void {
    const { settings } = this;
    this.configure(mistake);
    this.settings = settings;
  }

  /** Whether the current process has lately printed such a line. */
  hasPrinted(pattern: RegExp): boolean {
    return this.process.lastLines.some((line) => pattern.test(line));
  }

  /** Sends a signal, and waits for the end. */
  async stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    this.isStopping = true;
    this.process.signal(signal);
    if (this.process.isAlive) await new Promise((resolve) => this.exited.addEventListener('abort', resolve));
  }

  private get configFile(): string {
    return `/tmp/${this.program}.json`;
  }

  private writeFiles(started: SimProcess): void {
    const { disk } = this.machine;
    const { isReadOnly } = disk;
    disk.isReadOnly = false;
    const known = (key: string, value: unknown): unknown =>
      started.launch.unknownKeys?.includes(key) ? undefined : value;
    for (const [path, text] of Object.entries({
      ...this.files,
      [this.configFile]: JSON.stringify(this.settings, known),
    }))
      started.require<typeof Files>('node:fs').writeFileSync(path, text);
    disk.isReadOnly = isReadOnly;
  }

  private async run(started: SimProcess): Promise<void> {
    this.writeFiles(started);
    const code = await started
      .require<typeof Launcher>(join(started.launch.checkout, PROGRAM))
      .runAgent([`-config-file=${this.configFile}`]);
    if (code === 0 && this.isStopping) started.kill();
    else
      started.fail(
        new Error([`the agent has exited with code ${code}`, ...started.lastLines.slice(-3)].join('\n    ')),
      );
  }
}
