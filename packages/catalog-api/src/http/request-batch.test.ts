import { RequestBatch } from './request-batch';

function batchOf(count) {
  const dispatched = [];
  const batch = new RequestBatch((request) => dispatched.push(request));
  for (let req = 0; req < count; req++) batch.add({ req, hold() {}, release() {} });
  return dispatched;
}

const nextTurn = () => new Promise((resolve) => setImmediate(resolve));

test('the requests of one turn are dispatched at its end, in their order', async () => {
  const dispatched = batchOf(3);
  expect(dispatched).toEqual([]);
  await nextTurn();
  expect(dispatched).toEqual([0, 1, 2]);
});

test('responses are held until all requests of the batch have been dispatched', () => {
  const steps = [];
  const batch = new RequestBatch((request) => steps.push(`dispatch ${request.url}`));
  for (const url of ['a', 'b'])
    batch.add({ req: { url }, hold: () => steps.push(`hold ${url}`), release: () => steps.push(`release ${url}`) });
  batch.flush();
  expect(steps).toEqual(['hold a', 'dispatch a', 'hold b', 'dispatch b', 'release a', 'release b']);
});

test('at most 128 requests wait, and each is dispatched once', async () => {
  const dispatched = batchOf(300);
  expect(dispatched).toHaveLength(256);
  await nextTurn();
  expect(dispatched).toEqual([...Array(300).keys()]);
});
