import { effect, signal, type ReadonlySignal, type Signal } from '@preact/signals';
import { useLayoutEffect, useMemo } from 'preact/hooks';
import { problemOf, type Problem } from '../api/problem';
import {
  addressOf,
  send,
  urlOf,
  type Address,
  type AnswerTo,
  type Known,
  type OperationName,
  type ParametersOf,
  type Reply,
} from '../api/request';
import { onScopeEnd, scope } from '../api/scope';
import { connection, revision } from './connection';

/** The answer of a call, kept up to date. `data` is the last one: it stays while a newer one is loading or fails. */
export interface Answer<T> {
  readonly data?: T;
  readonly problem?: Problem;
  /** The token may not see everything that there is. */
  readonly isFiltered: boolean;
}

export type ReadName = Extract<OperationName, `GET ${string}`>;

export interface AnswerOptions {
  /** For what is not part of the replicated state, such as metrics: asks again after this time. Milliseconds. */
  readonly everyMs?: number;
  /** Asks again when it changes. */
  readonly follows?: ReadonlySignal<unknown>;
}

/** Time between two requests while the state changes all the time. Milliseconds. */
const REFRESH_MS = 1_000;
/** A page that is opened again has its last answer at once. */
const KEPT_MAX = 100;

class LiveAnswer {
  readonly answer: Signal<Answer<unknown>> = signal({ isFiltered: false });
  users = 0;
  private stop: () => void = () => undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private isLoading = false;
  private requests = 0;
  private isDue = false;
  private lastText = '';

  constructor(
    private readonly address: Address,
    private readonly options: AnswerOptions,
  ) {}

  begin(): void {
    const { everyMs, follows } = this.options;
    const stopped = effect(() => {
      // The stream tells that something has changed, so no request has to wait for it.
      if (everyMs === undefined) void revision.value;
      void follows?.value;
      this.ask();
    });
    const every = everyMs === undefined ? undefined : setInterval(() => this.ask(), everyMs);
    const shown = (): void => this.ask();
    document.addEventListener('visibilitychange', shown);
    this.stop = () => {
      stopped();
      clearInterval(every);
      clearTimeout(this.timer);
      this.timer = undefined;
      document.removeEventListener('visibilitychange', shown);
    };
  }

  end(): void {
    this.stop();
  }

  /** Soon, if there was a request just now. */
  ask(): void {
    if (document.hidden) return;
    if (this.isLoading || this.timer) this.isDue = true;
    else void this.load();
  }

  /** Without a leader old data is better than none. The shell says how old it is. */
  private async read(): Promise<Reply<unknown>> {
    const { address } = this;
    const old = (): Promise<Reply<unknown>> => send({ ...address, query: { ...address.query, stale: true } });
    if (connection.peek() !== 'live') return old();
    try {
      return await send(address);
    } catch (error) {
      if (problemOf(error).code === 'no-leader') return old();
      throw error;
    }
  }

  async load(): Promise<void> {
    this.isLoading = true;
    this.isDue = false;
    const request = ++this.requests;
    try {
      const { data, isFiltered } = await this.read();
      // After a change by the user there can be two, and the older answer can come last.
      if (request !== this.requests) return;
      const text = JSON.stringify([data, isFiltered], (_, value: unknown) =>
        typeof value === 'bigint' ? String(value) : value,
      );
      if (text !== this.lastText || this.answer.peek().problem) this.answer.value = { data, isFiltered };
      this.lastText = text;
    } catch (error) {
      if (request !== this.requests) return;
      const problem = problemOf(error);
      // What the token may not see any more does not stay on the screen.
      const { data, isFiltered } = this.answer.peek();
      const isKept = problem.kind === 'offline' || problem.kind === 'failed';
      this.answer.value = { isFiltered, problem, ...(isKept && { data }) };
    }
    this.isLoading = false;
    if (this.users === 0) return;
    this.timer = setTimeout(() => {
      this.timer = undefined;
      if (this.isDue) this.ask();
    }, REFRESH_MS);
  }
}

const known = new Map<string, LiveAnswer>();
onScopeEnd(() => known.clear());

function answerOf(address: Address, options: AnswerOptions): LiveAnswer {
  const name = urlOf(address);
  let one = known.get(name);
  if (!one) known.set(name, (one = new LiveAnswer(address, options)));
  for (const [other, { users }] of known)
    if (known.size > KEPT_MAX && users === 0 && other !== name) known.delete(other);
  return one;
}

/**
 * The answer of an operation as a signal that follows the state. For lists of instances, checks and keys {@link useTable} is better.
 * Without parameters (`undefined`, not `{}`) nothing is asked.
 */
export function useAnswer<Name extends ReadName, const Given extends ParametersOf<Name>>(
  name: Name,
  given: Known<Name, Given> | undefined,
  options: AnswerOptions = {},
): ReadonlySignal<Answer<AnswerTo<Name, Given>>> {
  const address = given && addressOf(name, given);
  const one = useMemo(() => address && answerOf(address, options), [address && urlOf(address), scope.value]);
  useLayoutEffect(() => {
    if (!one) return undefined;
    if (one.users++ === 0) one.begin();
    return () => {
      if (--one.users === 0) one.end();
    };
  }, [one]);
  return (one?.answer ?? NOTHING) as ReadonlySignal<Answer<AnswerTo<Name, Given>>>;
}

const NOTHING: ReadonlySignal<Answer<unknown>> = signal({ isFiltered: false });

/** After a change by the user: asks at once what is on the page. */
export function refresh(): void {
  for (const one of known.values()) if (one.users > 0) void one.load();
}
