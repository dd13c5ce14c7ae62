import { startChild, type StartedChild } from '@tribune/platform/child';
import { shellCommand } from '@tribune/platform/system';

export interface ChildOptions {
  /** Whether the words are one script for `$SHELL -c`. */
  readonly shell: boolean;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Standard input of the child: text, the input of this process (`inherit`), or none. */
  readonly input?: string | 'inherit';
}

/** How a child ended; `failure` is worded as Go's `exec` package does. */
export type ChildEnd =
  | { readonly kind: 'succeeded' }
  | { readonly kind: 'failed'; readonly failure: string }
  | { readonly kind: 'notStarted'; readonly failure: string };

/** A child process that shares the output streams of this one. */
export class Child {
  readonly ended: Promise<ChildEnd>;
  private readonly process: StartedChild;

  constructor(words: readonly string[], { shell, env, input }: ChildOptions) {
    const argv = shell ? shellCommand(words.join(' '), env['SHELL']) : words;
    const stdin = input === undefined || input === 'inherit' ? input : { text: input };
    this.process = startChild(argv, { env, input: stdin, inheritsOutput: true });
    this.ended = endOf(this.process);
  }

  get pid(): number | undefined {
    return this.process.pid;
  }
}

async function endOf(child: StartedChild): Promise<ChildEnd> {
  const end = await child.ended;
  if (end.kind === 'notStarted') return end;
  const { code, signal } = end;
  if (code === 0) return { kind: 'succeeded' };
  return { kind: 'failed', failure: signal === null ? `exit status ${code}` : `signal: ${SIGNALS[signal] ?? signal}` };
}

const SIGNALS: Readonly<Record<string, string>> = {
  SIGTERM: 'terminated',
  SIGKILL: 'killed',
  SIGINT: 'interrupt',
  SIGHUP: 'hangup',
};
