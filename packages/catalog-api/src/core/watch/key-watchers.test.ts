import { KeyWatchers, ROWS_MAX, type KeyWatcher } from './key-watchers';

const client = (address: string): KeyWatcher => ({ node: 'n1', address, description: '' });
const key = (name: string) => ({ name, isPrefix: false });
const prefix = (name: string) => ({ name, isPrefix: true });

test('a change is noticed by those who watch the key, a folder above it, or everything', () => {
  const watchers = new KeyWatchers();
  for (const one of [
    key('app/color'),
    key('app/color/2'),
    key('app'),
    prefix('app/'),
    prefix('app/color/'),
    prefix(''),
  ])
    watchers.add(one, client('a'));
  const { total, rows } = watchers.of('app/color');
  expect(total).toBe(3);
  expect(rows.map(({ watches }) => watches)).toEqual(['app/color', 'app/', '']);
});

test('clients count until they wait no longer', () => {
  const watchers = new KeyWatchers();
  const [first, second] = [watchers.add(key('a'), client('x')), watchers.add(key('a'), client('x'))];
  const third = watchers.add(key('a'), client('y'));
  expect(watchers.of('a').rows.map(({ address, count }) => [address, count])).toEqual([
    ['x', 2],
    ['y', 1],
  ]);
  first();
  third();
  expect(watchers.of('a')).toMatchObject({ total: 1, rows: [{ address: 'x', count: 1 }] });
  second();
  expect(watchers.of('a')).toEqual({ total: 0, rows: [] });
});

test('all are counted, but only some are named', () => {
  const watchers = new KeyWatchers();
  for (let i = 0; i < ROWS_MAX; i++) watchers.add(key('a'), client(`k${i}`));
  for (let i = 0; i < ROWS_MAX; i++) watchers.add(prefix(''), client(`p${i}`));
  const { total, rows } = watchers.of('a');
  expect([total, rows.length]).toEqual([2 * ROWS_MAX, ROWS_MAX]);
});
