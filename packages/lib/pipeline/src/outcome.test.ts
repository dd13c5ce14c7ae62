import { Fallback } from './fallback';
import { Forward, Stored, TO_SERVER, unlessForwarded } from './outcome';

test("a handler continues with the replica's rows after a server has failed, and leaves a stored response as it is", async () => {
  const insteadOfServer = async (found) => {
    const forward = new Forward('server', '', undefined, new Fallback(undefined, () => found));
    const { fallback } = await unlessForwarded(Promise.resolve(forward), (rows) => ({ rows }));
    return fallback.insteadOf('failure');
  };
  const stored = new Stored(TO_SERVER, 'response', 0);
  expect(await insteadOfServer('a')).toEqual({ rows: 'a' });
  expect(await insteadOfServer(stored)).toBe(stored);
  expect(await insteadOfServer(undefined)).toBeUndefined();
});
