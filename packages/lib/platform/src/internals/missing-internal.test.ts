import { EventEmitter } from 'node:events';

let warnings;
beforeEach(() => {
  jest.resetModules();
  warnings = jest.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
});
afterEach(() => warnings.mockRestore());

test('without Buffer.latin1Slice, the same text is read in the ordinary way', () => {
  const { latin1Slice: original } = Buffer.prototype;
  let latin1Slice;
  // Jest reads the module's file first, for which it needs no Latin-1.
  Buffer.prototype.latin1Slice = undefined;
  try {
    ({ latin1Slice } = require('./latin1-slice'));
  } finally {
    Buffer.prototype.latin1Slice = original;
  }
  expect(latin1Slice).not.toBe(original);
  expect(latin1Slice.call(Uint8Array.of(0, 0x61, 0xa4, 0x62, 0x63).subarray(1), 1, 3)).toBe('\xa4b');
  expect(warnings).toHaveBeenCalledTimes(1);
});

test("without the HTTP client's listener, requests stay as they are, with one warning", () => {
  const { acceptSloppyAnswer } = require('../http/sloppy-answers');
  for (const socket of [new EventEmitter(), new EventEmitter()]) {
    acceptSloppyAnswer(new EventEmitter()).emit('socket', socket);
    expect(socket.listenerCount('data')).toBe(0);
  }
  expect(warnings.mock.calls).toEqual([[expect.stringContaining('refuse inexact HTTP responses'), expect.anything()]]);
});
