import { createServer, ServerResponse } from 'node:http';

let warnings;
beforeEach(() => {
  jest.resetModules();
  warnings = jest.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
});
afterEach(() => jest.restoreAllMocks());

const request = Buffer.from('GET / HTTP/1.1\n\n');

test('this version of Node has what half-closed connections need', () => {
  const server = createServer();
  require('./half-close').allowHalfClose(server);
  expect(server.httpAllowHalfOpen).toBe(true);
  expect(warnings).not.toHaveBeenCalled();
});

test('if Node keeps the current response elsewhere, its own rules apply, with one warning', () => {
  jest.spyOn(ServerResponse.prototype, 'assignSocket').mockImplementation(() => undefined);
  const server = createServer();
  require('./half-close').allowHalfClose(server);
  expect(server.httpAllowHalfOpen).toBe(false);
  const { withCarriageReturns } = require('./bare-line-feeds');
  const error = { code: 'HPE_INVALID_VERSION', rawPacket: request };
  expect(withCarriageReturns(error, { bytesRead: request.length }, 1024)).toBeUndefined();
  expect(warnings).toHaveBeenCalledTimes(1);
});
