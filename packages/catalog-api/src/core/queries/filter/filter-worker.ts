import { readlinkSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { parentPort } from 'node:worker_threads';
import type { Selectors } from '@tribune/http-api';
import { BoundedMap } from '@tribune/platform/bounded-map';
import { declareSize } from '@tribune/platform/size';
import { compileFilter, FilterError, regularExpression, type RowTest } from './filter';

/** A request to the thread; it handles one at a time. */
export type FilterRequest =
  /** Finds the rows (a JSON array) that match the filter. */
  | { readonly kind: 'rows'; readonly filter: string; readonly fields: Selectors; readonly rows: string }
  /** Finds the texts that match the pattern. Without texts, only validates the pattern. */
  | { readonly kind: 'texts'; readonly pattern: string; readonly texts: readonly string[] };

/** Indexes of the matches, or the error text of an invalid filter. */
export type FilterAnswer = { readonly indexes: readonly number[] } | { readonly error: string };

/** Compiled filters of the concurrent queries. */
const COMPILED_MAX = declareSize({ name: 'catalog-api.compiledFilters', default: 32, min: 1 });
const compiled = new BoundedMap<string, RowTest>({ sizeMax: COMPILED_MAX });

function testOf(filter: string, fields: Selectors): RowTest {
  const key = `${Object.keys(fields).join()}?${filter}`;
  let test = compiled.get(key);
  if (test) return test;
  test = compileFilter(filter, fields);
  compiled.set(key, test);
  return test;
}

function answer(request: FilterRequest): FilterAnswer {
  const indexes: number[] = [];
  if (request.kind === 'rows') {
    const test = testOf(request.filter, request.fields);
    (JSON.parse(request.rows) as object[]).forEach((row, i) => test(row) && indexes.push(i));
    return { indexes };
  }
  const pattern = patternOf(request.pattern);
  request.texts.forEach((text, i) => pattern.matcher(text).find() && indexes.push(i));
  return { indexes };
}

function patternOf(text: string): ReturnType<typeof regularExpression> {
  try {
    return regularExpression(text);
  } catch (error) {
    throw new FilterError((error as Error).message);
  }
}

/** On Linux the priority applies to this thread only. */
function lowerPriority(): void {
  try {
    setPriority(Number(readlinkSync('/proc/thread-self').split('/').at(-1)), constants.priority.PRIORITY_BELOW_NORMAL);
  } catch {
    // Other systems have no priority per thread.
  }
}

if (parentPort) lowerPriority();
parentPort?.on('message', (request: FilterRequest) => {
  try {
    parentPort!.postMessage(answer(request));
  } catch (error) {
    if (!(error instanceof FilterError)) throw error;
    parentPort!.postMessage({ error: error.message } satisfies FilterAnswer);
  }
});
