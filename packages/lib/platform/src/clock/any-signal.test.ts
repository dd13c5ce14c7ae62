import { anySignal } from './any-signal';

test('it aborts with the reason of the first signal that does, also of one that has already', () => {
  const [lasting, short] = [new AbortController(), new AbortController()];
  const [first, second] = [anySignal([lasting.signal, short.signal]), anySignal([lasting.signal])];
  short.abort('done');
  expect(second.aborted).toBe(false);
  const late = anySignal([lasting.signal, short.signal]);
  lasting.abort('stopped');
  expect([first, second, late].map(({ reason }) => reason)).toEqual(['done', 'stopped', 'done']);
});
