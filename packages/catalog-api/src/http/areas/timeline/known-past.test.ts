import type { Fence } from '@tribune/replica';
import { KnownPast } from './known-past';

test('the past is known when the state has been current once', async () => {
  const pass = jest.fn().mockRejectedValueOnce(new Error('No cluster leader')).mockResolvedValue(undefined);
  const past = new KnownPast({ pass } as unknown as Fence);
  await expect(past.ready()).rejects.toThrow('No cluster leader');
  await past.ready();
  await past.ready();
  expect(pass).toHaveBeenCalledTimes(2);
});
