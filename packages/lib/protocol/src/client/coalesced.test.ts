import { Coalesced } from './coalesced';

const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

function asking() {
  const requests: ((answer: string) => void)[] = [];
  const ask = () => new Promise<string>((resolve) => requests.push(resolve));
  return { requests, shared: new Coalesced(ask) };
}

test('callers of one turn share a request, and later ones wait for the next', async () => {
  const { requests, shared } = asking();
  const early = [shared.get(), shared.get()];
  await turn();
  const later = shared.get();
  requests[0]!('first');
  await turn();
  requests[1]!('second');
  expect(await Promise.all([...early, later])).toEqual(['first', 'first', 'second']);
  await turn();
  expect(requests).toHaveLength(2);
});
