import { startChild, type StartedChild } from '@tribune/platform/child';
import { foregroundClock } from '@tribune/platform/clock';
import { CommandError } from '../errors/command-error';
import type { Terminal } from '../terminal/terminal';

const OUTPUT_MAX = 2_000;
const STOP_MS = 5_000;

/** The programs that a check starts. */
export class Programs {
  private readonly children: StartedChild[] = [];
  private readonly failure = new AbortController();
  private readonly inherited: Terminal['env'];

  /** They do not inherit the addresses and tokens of the user's own cluster. */
  constructor(env: Terminal['env']) {
    this.inherited = Object.fromEntries(Object.entries(env).filter(([name]) => !/^(TRIBUNE|CONSUL)_/.test(name)));
  }

  /** It aborts when a program ends, with an error that has the end of its output. */
  get signal(): AbortSignal {
    return this.failure.signal;
  }

  /** Returns a function that gives the end of the program's output. */
  start(name: string, argv: readonly string[], env: Terminal['env']): () => string {
    // The group includes the program behind a wrapper, such as `go run`.
    const child = startChild(argv, { env: { ...this.inherited, ...env }, hasGroup: true });
    this.children.push(child);
    let output = '';
    child.output.setEncoding('utf8').on('data', (text: string) => (output = (output + text).slice(-OUTPUT_MAX)));
    void child.ended.then((end) => {
      const how =
        end.kind === 'notStarted' ? `did not start: ${end.failure}` : `has exited (${end.signal ?? end.code})`;
      this.failure.abort(new CommandError(`The ${name} ${how}\n${output}`.trim()));
    });
    return () => output.trim();
  }

  async stop(): Promise<void> {
    for (const child of this.children.toReversed()) {
      const timer = foregroundClock.setTimer(STOP_MS, () => child.kill('SIGKILL'));
      child.kill('SIGTERM');
      await child.ended;
      timer.cancel();
      child.kill('SIGKILL');
      child.output.destroy();
    }
  }
}
