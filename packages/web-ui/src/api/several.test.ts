import { SenderChanged } from './problem';
import { several } from './several';

test('gives the results in the order of the items', async () => {
  const wait = (ms: number): Promise<number> => new Promise((resolve) => setTimeout(() => resolve(ms * 2), ms));
  expect(await several([9, 1, 5, 3, 2, 4], wait)).toEqual([18, 2, 10, 6, 4, 8]);
});

test('a refusal does not stop the others, and is told', async () => {
  const done: number[] = [];
  const act = async (item: number): Promise<void> => {
    if (item % 2 === 0) throw new Error('not permitted');
    done.push(item);
  };
  await expect(several([1, 2, 3, 4, 5], act)).rejects.toThrow('2 of 5 failed: not permitted');
  expect(done).toEqual([1, 3, 5]);
  await expect(several([2], act)).rejects.toThrow(/^not permitted$/);
});

test('a change of the token or tenant stops all that have not begun', async () => {
  const act = jest.fn(() => Promise.reject(new SenderChanged()));
  await expect(several([1, 2, 3, 4, 5, 6], act)).rejects.toThrow(SenderChanged);
  expect(act).toHaveBeenCalledTimes(4);
});
