import { eventually, PermanentError, WAIT_MAX_MS } from './eventually';

test('calls the function until it returns a value', async () => {
  const answers = [undefined, false, new Error('not yet'), new TypeError('fetch failed', { cause: 'refused' }), 0];
  const probe = async (): Promise<number | undefined | false> => {
    const answer = answers.shift();
    if (answer instanceof Error) throw answer;
    return answer as number | undefined | false;
  };
  expect(await eventually('a number', probe)).toBe(0);
  expect(answers).toEqual([]);
});

test('reports the condition and the last error after the timeout', async () => {
  const cause = new Error('refused');
  const failing = eventually('an answer', () => Promise.reject(cause), 0);
  await expect(failing).rejects.toMatchObject({ message: 'an answer: timeout after 0 ms; last error: refused', cause });
});

test('describes a condition without a name by its source, and adds the details', async () => {
  const isOpen = false;
  const failing = eventually(() => isOpen, { timeoutMs: 0, details: () => 'the log' });
  await expect(failing).rejects.toThrow(/isOpen: timeout after 0 ms\nthe log$/);
});

test('waits in the time that it is given', async () => {
  const time = { nowMs: 0, sleep: async (ms: number) => (time.nowMs += ms) };
  await expect(eventually('never', () => false, { time, pauseMs: 1_000 })).rejects.toThrow('never: timeout');
  expect(time.nowMs).toBe(WAIT_MAX_MS + 1_000);
});

test.each([new PermanentError('denied'), new TypeError('not a function'), new ReferenceError('not defined')])(
  'fails at once on %p, also in a nested wait',
  async (error) => {
    const probe = jest.fn(() => Promise.reject(error));
    await expect(eventually('outer', () => eventually('inner', probe))).rejects.toThrow(
      `outer: inner: ${error.message}`,
    );
    expect(probe).toHaveBeenCalledTimes(1);
  },
);
