import { bodyPattern, statusTest, type BodyPattern } from '@tribune/model';
import { foregroundClock, sleep, Stopwatch } from '@tribune/platform';
import { Slots } from '../../schedule/slots';

/** A pattern is searched in this many bytes at the start of a body. */
export const SEARCHED_BYTES_MAX = 16_384;
/** A search of so many steps takes about a millisecond at worst. */
const CHEAP_STEPS = 50_000;
/** After a costly search, the next one waits this many times as long. They therefore take at most a tenth of the time. */
const PAUSE_FACTOR = 9;

/** All checks of a process share its event loop. */
const costlySearches = new Slots(1);

export interface ExpectationOptions {
  readonly expectedStatus?: string | undefined;
  readonly expectedBody?: string | undefined;
}

/** What an HTTP check expects of a response. */
export class Expectations {
  private readonly listed: ((status: number) => boolean) | undefined;
  private readonly pattern: BodyPattern | undefined;

  constructor(private readonly options: ExpectationOptions) {
    this.listed = options.expectedStatus ? statusTest(options.expectedStatus) : undefined;
    this.pattern = options.expectedBody ? bodyPattern(options.expectedBody) : undefined;
  }

  /** How much of the body {@link unmetBy} needs. */
  get bodyBytes(): number {
    return this.pattern ? SEARCHED_BYTES_MAX : 0;
  }

  accepts(status: number): boolean {
    return this.listed ? this.listed(status) : status >= 200 && status <= 299;
  }

  /** Names the expectation of the definition that a response does not meet, if there is one. */
  async unmetBy(status: number, body: Buffer, signal: AbortSignal): Promise<string | undefined> {
    const { expectedStatus, expectedBody } = this.options;
    if (!this.accepts(status)) return this.listed && `expected status ${expectedStatus}`;
    if (!this.pattern || (await search(this.pattern, body.toString('utf8', 0, SEARCHED_BYTES_MAX), signal)))
      return undefined;
    const place = body.length >= SEARCHED_BYTES_MAX ? `the first ${SEARCHED_BYTES_MAX} bytes of the body` : 'the body';
    return `expected ${place} to match \`${expectedBody}\``;
  }
}

function search(pattern: BodyPattern, body: string, signal: AbortSignal): boolean | Promise<boolean> {
  if (pattern.instructions * body.length <= CHEAP_STEPS) return pattern.isIn(body);
  return costlySearches.use(async () => {
    if (signal.aborted) return false;
    const stopwatch = new Stopwatch();
    const isFound = pattern.isIn(body);
    await sleep(foregroundClock, stopwatch.lap() * PAUSE_FACTOR);
    return isFound;
  });
}
