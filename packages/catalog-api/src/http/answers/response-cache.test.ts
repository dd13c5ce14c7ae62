import { encodeString } from '@tribune/http-api';
import { kvGet, kvList, type ReadTables } from '@tribune/state-store';
import { LocalState, SimClock } from '@tribune/testkit';
import { createQueryResources } from '../../core/queries/query-run';
import { ResponseCache, type SharedQuery } from './response-cache';

const LIMITS = { answersMax: 100, answerBytesMax: 1_000_000 };
const RESOURCES = createQueryResources({ queryTimeMs: 60_000, replyBytesMax: 1_000_000 });

function scene(limits = LIMITS): {
  state: LocalState;
  cache: ResponseCache;
  evaluated: string[];
  superseded: string[];
} {
  const state = new LocalState(new SimClock());
  const evaluated: string[] = [];
  const superseded: string[] = [];
  const cache = new ResponseCache(state.view, limits, RESOURCES, (question) => superseded.push(question.key));
  return { state, cache, evaluated, superseded };
}

const put = (state: LocalState, key: string, value: string): void =>
  void state.apply({ type: 'kv', operation: { verb: 'set', key, value: Buffer.from(value), flags: 0n } });

function question(key: string, evaluated: string[] = []): SharedQuery {
  const evaluate = (tables: ReadTables) => {
    evaluated.push(key);
    const { index, watch, value } = kvGet(tables, key);
    return { index, watch, content: { kind: 'json', value: value && Buffer.from(value.value).toString() } as const };
  };
  return { key, layout: 'compact', evaluate };
}

test('the second asking keeps the answer, the third is served from it', async () => {
  const { state, cache, evaluated } = scene();
  put(state, 'a', 'one');
  const ask = async () => cache.obtain(question('a', evaluated), false);
  const [, second, third] = [await ask(), await ask(), await ask()];
  expect(third).toBe(second);
  expect(evaluated).toEqual(['a', 'a']);
});

test('an answer leaves with the row that made it, and with no other', async () => {
  const { state, cache } = scene();
  put(state, 'a', 'one');
  const first = await cache.obtain(question('a'), true);
  put(state, 'b', 'x');
  expect(await cache.obtain(question('a'), true)).toBe(first);
  put(state, 'a', 'two');
  expect(first.isCurrent).toBe(false);
  expect((await cache.obtain(question('a'), true)).bytes).toBe('"two"');
});

test('a cached response reports the index that a new evaluation would, and keeps its own for blocking queries', async () => {
  const { state, cache } = scene();
  put(state, 'a', 'one');
  const missing = await cache.obtain(question('missing'), true);
  const { index } = missing;
  put(state, 'b', 'two');
  expect(cache.get('missing')).toBe(missing);
  expect([missing.index, missing.reportedIndex]).toEqual([index, kvGet(state.view.tables, 'missing').index]);
  expect(missing.reportedIndex).toBeGreaterThan(index);
});

test('an empty prefix reports the deletion of a tree above it', async () => {
  const { state, cache } = scene();
  const remove = (key: string) => state.apply({ type: 'kv', operation: { verb: 'delete-tree', key } });
  const evaluate = (tables) => ({ ...kvList(tables, 'a/b/'), content: { kind: 'json', value: [] } });
  for (const key of ['a/b/c', 'a/d']) put(state, key, 'one');
  remove('a/b/');
  await cache.obtain({ ...question('list'), evaluate }, true);
  remove('a/');
  expect(cache.get('list')!.reportedIndex).toBe(state.view.revision);
});

test('a query whose index does not depend on other rows is not evaluated again when they change', async () => {
  const { state, cache, evaluated } = scene();
  put(state, 'a', 'one');
  await cache.obtain(question('a', evaluated), true);
  put(state, 'b', 'two');
  cache.get('a');
  expect(evaluated).toEqual(['a']);
});

test('memory is bounded in entries and bytes; what waits or was used stays longest', async () => {
  const { state, cache } = scene({ answersMax: 10, answerBytesMax: 10_000 });
  for (let i = 0; i < 50; i++) {
    put(state, `k${i}`, 'x'.repeat(30));
    await cache.obtain(question(`k${i}`), true);
  }
  expect(cache.bytesKept).toBeLessThanOrEqual(10_000);
  // Each entry counts for much more than its short body.
  expect(cache.size).toBe(4);
});

test('a large list is encoded once for all who ask meanwhile, and not kept when its rows change meanwhile', async () => {
  const { state, cache } = scene();
  for (let i = 0; i < 40; i++) put(state, `p/${i}`, 'v');
  let evaluations = 0;
  const slow = (row: { key: string }): string => {
    const until = performance.now() + 1;
    while (performance.now() < until);
    return encodeString(row.key);
  };
  const list: SharedQuery = {
    key: 'list',
    layout: 'compact',
    evaluate: (tables) => {
      evaluations++;
      const { index, watch, value } = kvList(tables, 'p/');
      return { index, watch, content: { kind: 'list', rows: value, encode: slow } };
    },
  };
  const one = cache.obtain(list, true);
  const two = cache.obtain(list, true);
  expect(one).toBeInstanceOf(Promise);
  expect(two).toBe(one);
  put(state, 'p/new', 'v');
  const three = cache.obtain(list, true);
  const [before, after] = [await one, await three];
  expect(evaluations).toBe(2);
  expect(before.isCurrent).toBe(false);
  expect((JSON.parse(String(before.bytes)) as string[]).length).toBe(40);
  expect((JSON.parse(String(after.bytes)) as string[]).length).toBe(41);
});
