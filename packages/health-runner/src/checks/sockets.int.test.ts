// The statuses are in `targets.slow.int.test.ts`. These tests have the exact outputs, and the targets that cannot be dialled.
import { Socket as UdpSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { silentLogger } from '@tribune/platform';
import { GrpcServer } from '@tribune/protocol';
import { freePort } from '@tribune/testkit';
import { check } from '../testing/runner-fixture';
import { probeOf } from './probe-of';

const run = (given) => probeOf(check(given), { outputBytesMax: 4096 }).run(new AbortController().signal);

const grpc = new GrpcServer({ security: 'plain', address: '127.0.0.1:0' }, silentLogger);
const closing = createServer((socket) => socket.resume().end());
const silent = createServer((socket) => socket.resume());
const ports = {};

beforeAll(async () => {
  await grpc.start();
  grpc.health.set('web', 'NOT_SERVING');
  for (const server of [closing, silent]) await once(server.listen(0, '127.0.0.1'), 'listening');
  Object.assign(ports, { OPEN: grpc.port, CLOSED: await freePort() });
  Object.assign(ports, { CLOSING: closing.address().port, SILENT: silent.address().port });
});
afterAll(() => Promise.all([grpc.stop(), ...[closing, silent].map((one) => new Promise((done) => one.close(done)))]));

const filled = (text) => text.replace(/OPEN|CLOSED|CLOSING|SILENT/g, (name) => `127.0.0.1:${ports[name]}`);
const REFUSED = 'dial tcp CLOSED: connect: connection refused';

test.each([
  ['tcp', 'OPEN', 'TCP connect OPEN: Success'],
  ['tcp', 'CLOSED', REFUSED],
  ['tcp', 'host', 'dial tcp: address host: missing port in address'],
  ['tcp', 'host:99999', 'dial tcp: address 99999: invalid port'],
  ['tcp', '::1', 'dial tcp: address ::1: too many colons in address'],
  ['udp', 'CLOSED', 'read udp CLOSED: read: connection refused'],
  ['grpc', 'OPEN', 'gRPC check OPEN: success'],
  ['grpc', 'OPEN/web', 'gRPC OPEN/web serving status: NOT_SERVING'],
  ['grpc', 'OPEN/nope', 'rpc error: code = NotFound desc = unknown service nope'],
  [
    'grpc',
    'CLOSED',
    `rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing ${REFUSED}"`,
  ],
  ['grpc', 'CLOSING', 'rpc error: code = Unavailable desc = connection closed'],
  ['grpc', 'SILENT', 'rpc error: code = DeadlineExceeded desc = context deadline exceeded'],
  ['h2ping', 'OPEN', 'HTTP2 ping was successful'],
  ['h2ping', 'CLOSED', `Failed to dial to CLOSED: ${REFUSED}`],
  ['h2ping', 'SILENT', 'HTTP2 ping failed: context deadline exceeded'],
])('a %s check of %s says: %s', async (kind, target, output) => {
  const timeoutNs = target === 'SILENT' ? 50e6 : 3600e9;
  expect((await run({ [kind]: filled(target), h2pingUseTls: false, timeoutNs })).output).toBe(filled(output));
});

test.each(['tcp', 'udp', 'grpc', 'h2ping'])('a %s check of port 0 is critical', async (kind) => {
  expect((await run({ [kind]: '127.0.0.1:0' })).status).toBe('critical');
});

test('a UDP check without a route is critical', async () => {
  const failure = Object.assign(new Error('no route'), { code: 'ENETUNREACH' });
  const connect = jest.spyOn(UdpSocket.prototype, 'connect').mockImplementation((_port, _host, done) => done(failure));
  const result = await run({ udp: filled('CLOSED') });
  connect.mockRestore();
  expect(result).toEqual({ status: 'critical', output: filled('dial udp CLOSED: connect: network is unreachable') });
});
