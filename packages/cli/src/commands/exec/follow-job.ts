import type { HttpClient } from '@tribune/agent-client/http-client';
import { withContext } from '../../errors/command-error';
import { addressOf } from '@tribune/http-api/address';
import { parseJson } from '../../json/exact-json';
import { foregroundClock, withTimeLimit } from '@tribune/platform';
import type { Terminal } from '../../terminal/terminal';

interface JobView {
  readonly client: HttpClient;
  /** `<prefix>/<session>`: the agents write `<node>/ack`, `<node>/out/<number>` and `<node>/exit` into it. */
  readonly folder: string;
  /** The job ends when nothing was written for this time, or for twice as long while an agent is working. */
  readonly waitMs: number;
  readonly terminal: Terminal;
  readonly interrupted: AbortSignal;
  readonly verbose: boolean;
}

export type JobOutcome = 'succeeded' | 'failed' | 'interrupted';

/** Prints what the agents write until they are quiet. `failed`: an exit code is not 0, or an agent did not finish. */
export async function followJob(view: JobView): Promise<JobOutcome> {
  const { terminal, interrupted, waitMs } = view;
  const printer = new ResultPrinter(view);
  const seen = new Set<string>();
  let index: string | undefined;
  let quietSinceMs = foregroundClock.monotonicMs();
  for (;;) {
    const limitMs = printer.acknowledged > printer.finished ? 2 * waitMs : waitMs;
    const leftMs = quietSinceMs + limitMs - foregroundClock.monotonicMs();
    if (interrupted.aborted) return 'interrupted';
    if (leftMs <= 0) break;
    const listing = await listKeys(view, index, leftMs);
    if (!listing) continue;
    index = listing.index;
    const added = listing.keys.filter((key) => !seen.has(key));
    for (const key of inOrder(added)) {
      seen.add(key);
      if (await printer.print(key)) quietSinceMs = foregroundClock.monotonicMs();
    }
  }
  terminal.print(`${printer.finished} / ${printer.acknowledged} node(s) completed / acknowledged`);
  return printer.failed > 0 || printer.finished < printer.acknowledged ? 'failed' : 'succeeded';
}

/** A blocking query on the names of the results; undefined when the time is over. */
async function listKeys({ client, folder, interrupted }: JobView, index: string | undefined, leftMs: number) {
  const asked = { key: `${folder}/`, keys: true, index, wait: `${Math.ceil(leftMs)}ms` } as const;
  const signal = withTimeLimit(interrupted, Math.ceil(leftMs));
  try {
    const answer = await client.request({ ...addressOf('GET /v1/kv/{key}', asked), signal, accepts: [404] });
    const keys = answer.status === 404 ? [] : (parseJson(answer.body.toString()) as readonly string[]);
    return { keys, index: String(answer.headers['x-consul-index']) };
  } catch (error) {
    if (signal.aborted) return undefined;
    return withContext('Failed to read results', () => {
      throw error;
    });
  }
}

/** An exit code is written last, but its name sorts before those of the output. */
const inOrder = (keys: readonly string[]): readonly string[] => [
  ...keys.filter((key) => !key.endsWith('/exit')),
  ...keys.filter((key) => key.endsWith('/exit')),
];

class ResultPrinter {
  acknowledged = 0;
  finished = 0;
  failed = 0;

  constructor(private readonly view: JobView) {}

  /** Whether the key is a result of an agent. */
  async print(key: string): Promise<boolean> {
    const { folder, terminal } = this.view;
    const name = key.slice(folder.length + 1);
    const match = /^(.*)\/(ack|exit|out\/[^/]*)$/s.exec(name);
    if (!match) {
      if (name !== 'job') terminal.printError(`Unknown key '${name}', ignoring.`);
      return false;
    }
    const [, node = '', kind] = match;
    if (kind === 'ack') this.acknowledge(node);
    else if (kind === 'exit') this.finish(node, await this.read(key));
    else this.output(node, await this.read(key));
    return true;
  }

  private acknowledge(node: string): void {
    this.acknowledged += 1;
    if (this.view.verbose) this.log(node, 'acknowledged');
  }

  private output(node: string, output: Buffer | undefined): void {
    if (output === undefined) return;
    if (output.length > 0) this.view.terminal.write(prefixed('   ', node, output));
    else if (this.view.verbose) this.log(node, 'heartbeat received');
  }

  private finish(node: string, value: Buffer | undefined): void {
    if (value === undefined) return;
    const text = value.toString();
    if (!/^[+-]?\d+$/.test(text)) {
      this.view.terminal.printError(`Failed to parse exit code '${text}'`);
      return;
    }
    this.finished += 1;
    this.log(node, `finished with exit code ${Number(text)}`);
    if (Number(text) !== 0) this.failed += 1;
  }

  private log(node: string, message: string): void {
    this.view.terminal.write(prefixed('==>', node, Buffer.from(message)));
  }

  private async read(key: string): Promise<Buffer | undefined> {
    const { client, terminal } = this.view;
    try {
      return (await client.request(addressOf('GET /v1/kv/{key}', { key, raw: true }))).body;
    } catch (error) {
      terminal.printError(`Failed to read key '${key}': ${(error as Error).message}`);
      return undefined;
    }
  }
}

/** Each line with the node's name in front. Bytes stay as they are: a chunk of output can end within a character. */
function prefixed(arrow: string, node: string, output: Buffer): Buffer {
  const prefix = Buffer.from(`${arrow} ${node}: `).toString('latin1');
  const lines = output.toString('latin1').split('\n');
  const text = lines.map((line) => prefix + line).join('\n');
  return Buffer.from(`${text.replace(/[ \t\n\v\f\r]+$/, '')}\n`, 'latin1');
}
