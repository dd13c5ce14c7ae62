import type { CountedWatcher } from '../../../../core/watch/key-watchers';
import { watchersIn, watcherText } from './watcher-text';

const row = (address: string): CountedWatcher => ({ node: 'n1', address, description: '', watches: 'shop/', count: 2 });

test('a client agent tells who watches, and the server understands it', () => {
  const report = { total: 5, rows: [row('10.0.0.1'), row('10.0.0.2')] };
  expect(watchersIn(watcherText(report), 'n1')).toEqual(report);
});

test('of many clients some are named, and all are counted', () => {
  const rows = Array.from({ length: 100 }, (_, i) => row(`10.0.0.${i}`));
  const text = watcherText({ total: 200, rows });
  expect(Buffer.byteLength(text)).toBeLessThanOrEqual(800);
  const { total, rows: named } = watchersIn(text, 'n1')!;
  expect(total).toBe(200);
  expect(named).toEqual(rows.slice(0, named.length));
  expect(named.length).toBeGreaterThan(10);
});

test.each(['', '{}', '["a",[]]', '[1]', '[1,[1]]', 'no'])('%j is no such answer', (text) => {
  expect(watchersIn(text, 'n1')).toBeUndefined();
});
