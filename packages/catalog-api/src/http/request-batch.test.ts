import { RequestBatch } from './request-batch';

function batchOf(count) {
  const dispatched = [];
  const batch = new RequestBatch((request) => dispatched.push(request));
  for (let req = 0; req < count; req++) batch.add({ req });
  return dispatched;
}

const nextTurn = () => new Promise((resolve) => setImmediate(resolve));

test('the requests of one turn are dispatched at its end, in their order', async () => {
  const dispatched = batchOf(3);
  expect(dispatched).toEqual([]);
  await nextTurn();
  expect(dispatched).toEqual([0, 1, 2]);
});

test('at most 128 requests wait, and each is dispatched once', async () => {
  const dispatched = batchOf(300);
  expect(dispatched).toHaveLength(256);
  await nextTurn();
  expect(dispatched).toEqual([...Array(300).keys()]);
});
