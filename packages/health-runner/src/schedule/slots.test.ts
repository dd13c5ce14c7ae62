import { Slots } from './slots';

test('the number of concurrent tasks is limited, and all are run', async () => {
  const slots = new Slots(3);
  let running = 0;
  let most = 0;
  const work = async (): Promise<void> => {
    most = Math.max(most, ++running);
    await new Promise((resolve) => setImmediate(resolve));
    running--;
  };
  await Promise.all(Array.from({ length: 20 }, () => slots.use(work)));
  expect([most, running]).toEqual([3, 0]);
});

test('a failed run frees its slot', async () => {
  const slots = new Slots(1);
  await expect(slots.use(() => Promise.reject(new Error('no')))).rejects.toThrow('no');
  expect(await slots.use(() => Promise.resolve('next'))).toBe('next');
});
