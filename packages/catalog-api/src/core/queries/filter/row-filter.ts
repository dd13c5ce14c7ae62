import { encodeJson, selectorsOf, type PrintedType, type Selectors } from '@tribune/http-api';
import { declareSize, systemClock } from '@tribune/platform';
import { serverError } from '@tribune/platform/http-error';
import type { QueryRun } from '../query-run';
import { COSTLY_SYNTAX } from './client-pattern';
import { compileFilter, FilterError, TextTooLong, type RowTest } from './filter';

/** Longest filter that is evaluated on the event loop, without and with a regular expression. Characters. */
const SHORT_FILTER = 512;
const SHORT_FILTER_WITH_PATTERN = 128;
/** Longest text that is matched on the event loop. Characters. */
const SHORT_TEXT = 1_024;
/** Event loop time per query; the remaining rows are filtered in the worker thread. Milliseconds. */
const LOOP_MS = 25;
/** Time of a query in the worker thread. Clients that wait for ten seconds get an answer. */
const THREAD_LIMITS = { computedMs: 3_000, elapsedMs: 8_000 };
const TOO_COSTLY =
  'The filter took too long and was cancelled. Use fewer conditions or a simpler pattern, or ask for fewer rows.';
/** JSON sent to the worker thread in one message. Characters. */
const BATCH_LENGTH = declareSize({ name: 'catalog-api.filterBatchLength', default: 131_072, min: 512 });

type ToJson<T> = (row: T, hasTenants: boolean) => object;

/** Applies `?filter=` to rows: cheap filters in time slices on the event loop, others in a worker thread. */
export class RowFilter {
  private readonly test: RowTest | undefined;

  private constructor(
    private readonly text: string,
    private readonly fields: Selectors,
    private readonly hasTenants: boolean,
  ) {
    if (isCheap(text)) this.test = compileFilter(text, fields, SHORT_TEXT);
  }

  /** Undefined for an empty filter, which matches every row. */
  static of(text: string, type: PrintedType<never>, hasTenants: boolean): RowFilter | undefined {
    if (text === '') return undefined;
    try {
      return new RowFilter(text, selectorsOf(type, hasTenants), hasTenants);
    } catch (error) {
      throw error instanceof FilterError ? serverError(error.message) : error;
    }
  }

  /** @param toJson gives the JSON form that the filter's selectors refer to */
  select<T>(rows: readonly T[], toJson: ToJson<T>, run: QueryRun): readonly T[] | Promise<readonly T[]> {
    const kept: T[] = [];
    if (!this.test) return this.selectInThread(rows, 0, toJson, run, kept);
    const at = this.testSome(rows, 0, toJson, run, kept);
    return at === rows.length ? kept : this.selectRest(rows, at, toJson, run, kept);
  }

  /** Returns false only if a cheap test rules the row out. */
  mayMatch(json: object): boolean {
    try {
      return this.test?.(json) !== false;
    } catch {
      return true;
    }
  }

  private async selectRest<T>(
    rows: readonly T[],
    from: number,
    toJson: ToJson<T>,
    run: QueryRun,
    kept: T[],
  ): Promise<readonly T[]> {
    let at = from;
    for (let spentMs = 0; spentMs < LOOP_MS;) {
      await run.slice();
      const startMs = systemClock.monotonicMs();
      const next = this.testSome(rows, at, toJson, run, kept);
      if (next === rows.length) return kept;
      // The next row has a text that is too long for the event loop.
      if (next === at) break;
      at = next;
      spentMs += systemClock.monotonicMs() - startMs;
    }
    return this.selectInThread(rows, at, toJson, run, kept);
  }

  private testSome<T>(rows: readonly T[], from: number, toJson: ToJson<T>, run: QueryRun, kept: T[]): number {
    return run.stretch(rows, from, (row) => {
      try {
        if (this.test!(toJson(row, this.hasTenants))) kept.push(row);
      } catch (error) {
        if (error instanceof TextTooLong) return false;
        throw error;
      }
      return true;
    });
  }

  private async selectInThread<T>(
    rows: readonly T[],
    from: number,
    toJson: ToJson<T>,
    whole: QueryRun,
    kept: T[],
  ): Promise<readonly T[]> {
    const run = whole.part(THREAD_LIMITS, TOO_COSTLY);
    // At least one batch: the filter is validated for an empty list too.
    for (let at = from; at < rows.length || at === 0;) {
      await run.slice();
      const first = at;
      let batch = '';
      at = run.stretch(rows, first, (row) => {
        if (BATCH_LENGTH.isReachedBy(batch.length)) return false;
        batch += (batch === '' ? '[' : ',') + encodeJson(toJson(row, this.hasTenants));
        return true;
      });
      const { text: filter, fields } = this;
      const answer = await run.resources.filters.ask(
        { kind: 'rows', filter, fields, rows: batch === '' ? '[]' : `${batch}]` },
        run,
      );
      if ('error' in answer) throw serverError(answer.error);
      for (const index of answer.indexes) kept.push(rows[first + index]!);
      if (rows.length === 0) break;
    }
    return kept;
  }
}

function isCheap(text: string): boolean {
  if (!/matches/.test(text)) return text.length <= SHORT_FILTER;
  return text.length <= SHORT_FILTER_WITH_PATTERN && !COSTLY_SYNTAX.test(text);
}
