import { levelOf } from './levels';

const MINUTES = 120;
const samples = (valueAt, minutes = MINUTES) =>
  Array.from({ length: 2 * minutes }, (_, at) => [at / 2, valueAt(at / 2)] as const);

test.each([
  ['a constant', true, () => 100],
  ['growth that ends with the operations', true, (minute) => Math.min(minute, 60)],
  ['a sawtooth', true, (minute) => 100 + 20 * (minute % 5)],
  ['one peak at the end', true, (minute) => (minute > 118 ? 900 : 100)],
  ['a decline', true, (minute) => 200 - minute],
  ['a leak', false, (minute) => 100 + minute],
])('%s is level: %s', (_name, isLevel, valueAt) => {
  expect(levelOf('memory, MiB', samples(valueAt), MINUTES).isLevel).toBe(isLevel);
});

test('an agent whose samples end early is not level', () => {
  const points = samples(() => 100, 100);
  expect(levelOf('descriptors', points, MINUTES).isLevel).toBe(false);
});
