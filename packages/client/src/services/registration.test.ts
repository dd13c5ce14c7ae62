import { once } from 'node:events';
import { TribuneError } from '../errors';
import { Registration } from './registration';

const REASON = new Error('enough');

function register(leases, signal, onWarning) {
  const transport = { settings: { addresses: ['agent'], timeoutMs: 10_000, onWarning }, leases };
  return Registration.create(transport, { name: 'web', port: 80, signal });
}

afterEach(() => jest.restoreAllMocks());

test('an aborted registration ends with its reason, although its removal gets no response', async () => {
  const [ending, limit, onWarning] = [new AbortController(), new AbortController(), jest.fn()];
  jest.spyOn(AbortSignal, 'timeout').mockReturnValue(limit.signal);
  const leases = {
    register: async () => ending.abort(REASON),
    async release(_key, _drainMs, signal) {
      setImmediate(() => limit.abort(new Error('too late')));
      await once(signal, 'abort');
      throw new TribuneError('INTERRUPTED', 'cancelled');
    },
  };
  await expect(register(leases, ending.signal, onWarning)).rejects.toBe(REASON);
  expect(onWarning.mock.calls).toMatchObject([
    [{ message: expect.stringMatching(/^Could not remove web-/), cause: { message: 'too late' } }],
  ]);
});

test('an abort between two attempts sends no further one', async () => {
  const ending = new AbortController();
  const attempt = jest.fn(async () => {
    setImmediate(() => ending.abort(REASON));
    throw new TribuneError('UNREACHABLE', 'refused');
  });
  await expect(register({ register: attempt }, ending.signal)).rejects.toBe(REASON);
  expect(attempt).toHaveBeenCalledTimes(1);
});
