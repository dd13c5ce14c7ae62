import type { WatchPlan } from '@tribune/config';
import { messageOf, sleep, type Clock, type Logger, type Startable } from '@tribune/platform';
import { parseWholeJson, printJson, type JsonValue } from '@tribune/http-api/exact-json';
import { watchedValue } from '@tribune/model/watched-value';
import { requestOwnApi, type ApiAddress } from '@tribune/protocol';
import { callHandler, HandlerNotReached } from './handlers';

export interface WatchCollaborators {
  /** Where this agent's HTTP API listens. */
  readonly api: () => ApiAddress;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Consul's: after n failures in a row wait n² times 5 s, 3 min at most. */
const RETRY_MS = 5_000;
const RETRY_MAX_MS = 180_000;
/** The pause for a handler that was not reached is shorter, because it also delays later changes. */
const HANDLER_RETRY_MAX_MS = 20_000;
/** A blocking query of the longest default, and a margin. */
const ANSWER_TIMEOUT_MS = 360_000;

interface Answer {
  readonly index: string;
  readonly body: string;
}

/** Runs the `watches` of the configuration against this agent's own HTTP API, as any client would. */
export class WatchRunner implements Startable {
  private stopping = new AbortController();
  private isStarted = false;
  private running: Promise<void>[] = [];

  constructor(
    private plans: readonly WatchPlan[],
    private readonly collaborators: WatchCollaborators,
  ) {}

  async start(): Promise<void> {
    if (this.isStarted) return;
    this.isStarted = true;
    this.stopping = new AbortController();
    this.running = this.plans.map((plan) => this.run(plan, this.stopping.signal));
  }

  async stop(): Promise<void> {
    this.isStarted = false;
    this.stopping.abort();
    await Promise.all(this.running.splice(0));
  }

  /** Takes other plans, and restarts if it runs. */
  async replace(plans: readonly WatchPlan[]): Promise<void> {
    if (JSON.stringify(plans) === JSON.stringify(this.plans)) return;
    this.plans = plans;
    if (!this.isStarted) return;
    await this.stop();
    await this.start();
  }

  private async run(plan: WatchPlan, signal: AbortSignal): Promise<void> {
    const { clock, logger } = this.collaborators;
    let state = new WatchState(plan);
    for (let failures = 0; !signal.aborted;) {
      try {
        const next = state.copy();
        const news = next.take(await this.ask(plan, state.index, signal));
        if (news !== undefined) await this.tell(plan, next.index, news, signal);
        [state, failures] = [next, 0];
      } catch (error) {
        if (signal.aborted) return;
        if (error instanceof HandlerNotReached) state.forgetResult();
        failures += 1;
        const pauseMs = Math.min(
          error instanceof HandlerNotReached ? HANDLER_RETRY_MAX_MS : RETRY_MAX_MS,
          RETRY_MS * failures ** 2,
        );
        logger.warn('watch failed', { path: plan.path, reason: messageOf(error), pauseMs });
        await sleep(clock, pauseMs, signal);
      }
    }
  }

  private async tell(plan: WatchPlan, index: string, body: string, signal: AbortSignal): Promise<void> {
    const { logger } = this.collaborators;
    await callHandler(plan.handler, index, body, signal).then(
      (output) => logger.debug('watch handler done', { path: plan.path, index, output }),
      (error: unknown) => {
        if (signal.aborted) return;
        if (error instanceof HandlerNotReached) throw error;
        logger.error('watch handler failed', { path: plan.path, index, reason: messageOf(error) });
      },
    );
  }

  private ask(plan: WatchPlan, index: string, signal: AbortSignal): Promise<Answer> {
    const path = index === '' ? plan.path : `${plan.path}${plan.path.includes('?') ? '&' : '?'}index=${index}`;
    const headers = plan.token === '' ? {} : { 'X-Consul-Token': plan.token };
    return new Promise((resolve, reject) => {
      const sent = requestOwnApi(
        this.collaborators.api(),
        { path, headers, signal, timeout: ANSWER_TIMEOUT_MS },
        undefined,
        (response) => {
          const chunks: Buffer[] = [];
          response.on('data', (chunk: Buffer) => chunks.push(chunk));
          response.once('error', reject);
          response.once('end', () => {
            const body = Buffer.concat(chunks).toString('utf8');
            // A missing key is a result, too: `null`.
            const isAnswer = response.statusCode === 200 || (response.statusCode === 404 && body === '');
            if (!isAnswer) return reject(new Error(`status ${response.statusCode}: ${body.trim()}`));
            resolve({
              index: String(response.headers['x-consul-index'] ?? ''),
              body: response.statusCode === 404 ? 'null' : body,
            });
          });
        },
      );
      sent.once('timeout', () => sent.destroy(new Error('no answer')));
      sent.once('error', reject);
    });
  }
}

/** Remembers the last result to detect changes. */
class WatchState {
  index = '';
  private body: string | undefined;
  private lastEventId = '';

  constructor(private readonly plan: WatchPlan) {}

  copy(): WatchState {
    return Object.assign(new WatchState(this.plan), this);
  }

  /** A handler behind a proxy may have got a change all the same, so it must also learn of a return to the former result. */
  forgetResult(): void {
    this.body = undefined;
  }

  /** The text for the handler, or undefined when nothing changed. */
  take({ index, body }: Answer): string | undefined {
    const wentBack =
      this.plan.type !== 'event' &&
      /^\d+$/.test(index) &&
      /^\d+$/.test(this.index) &&
      BigInt(index) < BigInt(this.index);
    this.index = wentBack ? '' : index;
    if (body === this.body) return undefined;
    this.body = body;
    const { type } = this.plan;
    const value = watchedValue(type, LARGE_NUMBER.test(body) ? parseWholeJson(body) : (JSON.parse(body) as JsonValue));
    if (type === 'event') return this.newEvents(value as unknown as readonly UserEvent[]);
    return lineOf(type === 'key' && Array.isArray(value) ? (value[0] as JsonValue) : value);
  }

  private newEvents(events: readonly UserEvent[]): string | undefined {
    const fresh = events.slice(events.findIndex(({ ID }) => ID === this.lastEventId) + 1);
    this.lastEventId = events.at(-1)?.ID ?? this.lastEventId;
    return fresh.length > 0 ? lineOf(fresh) : undefined;
  }
}

/** Others are exact for `JSON.parse`, which is much faster. */
const LARGE_NUMBER = /[\s:,[]-?\d{16}/;

type UserEvent = { readonly ID: string };

/** As in Consul, handlers get JSON on one line with a line break, although a development agent's API indents it. */
const lineOf = (value: JsonValue): string => `${printJson(value)}\n`;
