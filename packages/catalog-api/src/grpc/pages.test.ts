import { SimClock } from '@tribune/testkit';
import { Pages } from './pages';

const kind = { name: 'sizes', bytesOf: (bytes: number) => bytes, versionOf: String };
const listing = (...value: number[]) => ({ kind, read: async () => ({ revision: 7, value }) });

test('a page ends before it is too large for a default client, but has at least one row', async () => {
  const pages = new Pages(new SimClock());
  const rows = listing(3e6, 1e6, 1e6, 1e6, 1, 1, 1);
  const lengths: number[] = [];
  let token = '';
  do {
    const { value, page } = await pages.read('a', { size: 3, token }, rows);
    lengths.push(value.length);
    token = page!.nextToken;
  } while (token);
  expect(lengths).toEqual([1, 2, 3, 1]);
});

test('a list is kept only for its scope, and for a minute after each page', async () => {
  const clock = new SimClock();
  const pages = new Pages(clock);
  const { page } = await pages.read('a', { size: 1, token: '' }, listing(1, 2, 3));
  const next = (scope: string) => pages.read(scope, { size: 1, token: page!.nextToken }, listing(1, 3));
  await expect(next('b')).rejects.toMatchObject({ code: 'FAILED_PRECONDITION' });
  for (const ms of [50_000, 50_000]) {
    await clock.elapse(ms);
    expect(await next('a')).toMatchObject({ revision: 7, value: [2] });
  }
  await clock.elapse(61_000);
  await expect(next('a')).rejects.toMatchObject({ code: 'FAILED_PRECONDITION' });
});
