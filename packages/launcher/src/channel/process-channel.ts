import { messageOf } from '@tribune/platform';

type Method = (...args: never[]) => unknown;
/** Of Node's child processes, and of the process itself in one. */
export type Send = (message: object, done: (error: Error | null) => void) => unknown;

/** The same methods, called across the pipe. */
export type Remote<T> = {
  readonly [K in keyof T]: T[K] extends (...args: infer A) => infer R ? (...args: A) => Promise<Awaited<R>> : never;
};

export type ArgumentsOf<T> = T extends (...args: infer A) => unknown ? A : never;

type Message =
  | { readonly call: number; readonly name: string; readonly args: readonly unknown[] }
  | { readonly answer: number; readonly value?: unknown; readonly problem?: string };

interface Waiting {
  readonly resolve: (value: never) => void;
  readonly reject: (reason: Error) => void;
}

/** Nobody waits for the answer. */
const NO_ANSWER = 0;
/** Calls that may be left out and wait to be written. */
const OFFERED_MAX = 1_000;

/** One end of the private pipe between an agent and a process that it has started. Both can call the other. */
export class ProcessChannel<Theirs extends object> {
  /** What the other process offers. */
  readonly theirs: Remote<Theirs>;
  private readonly waiting = new Map<number, Waiting>();
  private calls = 0;
  private offered = 0;
  private hasEnded = false;

  constructor(
    private readonly sendTo: Send,
    private readonly ours: object,
  ) {
    const call = (name: string, args: readonly unknown[]) => this.call(name, args);
    this.theirs = new Proxy({} as Remote<Theirs>, {
      // Not a promise.
      get: (_, name) => (name === 'then' ? undefined : (...args: unknown[]) => call(String(name), args)),
    });
  }

  /** A call without an answer. It is lost with the other process. */
  tell<K extends keyof Theirs & string>(name: K, ...args: ArgumentsOf<Theirs[K]>): void {
    this.send({ call: NO_ANSWER, name, args }, () => undefined);
  }

  /** A call that may be left out: it is while many others have not been written yet. */
  offer<K extends keyof Theirs & string>(name: K, ...args: ArgumentsOf<Theirs[K]>): void {
    if (this.offered >= OFFERED_MAX) return;
    this.offered++;
    const written = (): void => void this.offered--;
    this.send({ call: NO_ANSWER, name, args }, written, written);
  }

  /** The other process is gone: nobody will answer. */
  close(): void {
    this.hasEnded = true;
    for (const { reject } of this.waiting.values()) reject(new Error('the other process has ended'));
    this.waiting.clear();
  }

  private call(name: string, args: readonly unknown[]): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const call = ++this.calls;
      this.waiting.set(call, { resolve, reject });
      this.send({ call, name, args }, (error) => {
        this.waiting.delete(call);
        reject(error);
      });
    });
  }

  private send(message: Message, failed: (error: Error) => void, written: () => void = () => undefined): void {
    if (this.hasEnded) return failed(new Error('the other process has ended'));
    try {
      this.sendTo(message, (error) => (error ? failed(error) : written()));
    } catch (error) {
      // It contains what cannot be copied, such as a function.
      failed(error as Error);
    }
  }

  /** A message of the other process has arrived. */
  async take(given: object): Promise<void> {
    const message = given as Message;
    if ('answer' in message) {
      const waiting = this.waiting.get(message.answer);
      this.waiting.delete(message.answer);
      if (message.problem === undefined) waiting?.resolve(message.value as never);
      else waiting?.reject(new Error(message.problem));
      return;
    }
    const { call, name, args } = message;
    const answer = await this.outcome(name, args);
    if (call !== NO_ANSWER) this.send({ answer: call, ...answer }, () => undefined);
  }

  private async outcome(name: string, args: readonly unknown[]): Promise<{ value: unknown } | { problem: string }> {
    try {
      const method = (this.ours as Readonly<Record<string, Method>>)[name]!;
      return { value: await method.apply(this.ours, args as never[]) };
    } catch (error) {
      return { problem: messageOf(error) };
    }
  }
}
