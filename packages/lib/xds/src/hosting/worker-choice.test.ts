import { chosenWorker, workersMax } from './worker-choice';

function spread(services: readonly string[], expected: number) {
  const loads = [0, 0, 0, 0];
  const places = new Set<string>();
  for (const service of services) {
    const worker = chosenWorker(service, loads, expected);
    loads[worker]!++;
    places.add(`${service} ${worker}`);
  }
  return { loads, places: places.size };
}

const proxies = (count: number, services: number): string[] =>
  Array.from({ length: count }, (_, i) => `s${i % services}`);

test('one worker serves a thousand proxies', () => {
  expect(spread(proxies(1_000, 200), 1_000).loads).toEqual([1_000, 0, 0, 0]);
});

test('more proxies are spread, and those of a service stay together', () => {
  const { loads, places } = spread(proxies(10_000, 2_000), 10_000);
  expect(Math.min(...loads)).toBeGreaterThan(2_000);
  expect(places).toBe(2_000);
});

test('a single large service is spread, too, also when it was not expected', () => {
  expect(Math.min(...spread(proxies(10_000, 1), 0).loads)).toBeGreaterThan(2_000);
});

test('the agent keeps a core for itself', () => {
  expect([1, 2, 4, 64].map(workersMax)).toEqual([1, 1, 3, 4]);
});
