import { once } from 'node:events';
import { createServer, type RequestListener, type Server } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import type { CheckDefinition } from '@tribune/model';
import { addressGuard, silentLogger } from '@tribune/platform';
import { GrpcServer } from '@tribune/protocol';
import { onLinux, skipUnless } from '@tribune/testkit';
import { pingProbe, pingProblem } from '../checks/ping/ping-probe';
import { probeOf } from '../checks/probe-of';
import { check } from '../testing/runner-fixture';
import { SELF_SIGNED } from '../testing/self-signed';
import { isRefusal } from './refusal';

const [ALLOWED, OTHER] = ['127.0.0.1', '127.0.0.2'];
const NAMES: Record<string, string[]> = { 'both.test': [OTHER, ALLOWED], 'other.test': [OTHER], localhost: [ALLOWED] };
const guard = addressGuard({ allowedNetworks: [`${ALLOWED}/32`], deniedNetworks: [] }, async (host) => NAMES[host]!);
const limits = { outputBytesMax: 4096, dockerHost: 'unix:///nonexistent', guard };

const servers: Server[] = [];
let connections: string[];

/** Returns the port. */
async function listen(address: string, answer: RequestListener, server = createServer()): Promise<number> {
  servers.push(server.on('request', answer).on('connection', () => connections.push(address)));
  await once(server.listen(0, address), 'listening');
  return (server.address() as AddressInfo).port;
}
beforeEach(() => {
  connections = [];
});
afterAll(() => servers.forEach((server) => server.close()));

const echoHost: RequestListener = (request, response) => void response.end(request.headers.host);
const run = (given: Partial<CheckDefinition>, own = {}) =>
  probeOf(check(given), { ...limits, ...own })!.run(new AbortController().signal);

onLinux('further loopback addresses').test.each(['http', 'tcp', 'udp', 'grpc', 'h2ping'])(
  'a %s check reaches no other address',
  async (kind) => {
    const port = await listen(OTHER, echoHost);
    for (const host of [OTHER, 'other.test', `[::ffff:${OTHER}]`]) {
      const { status, output } = await run({ [kind]: `${kind === 'http' ? 'http://' : ''}${host}:${port}` });
      expect([status, isRefusal(output)]).toEqual(['critical', true]);
    }
    expect(connections).toEqual([]);
  },
);

test('by default, neither a name nor another notation leads to the server itself', async () => {
  const port = await listen(ALLOWED, echoHost);
  const own = { guard: addressGuard({ allowedNetworks: [], deniedNetworks: [] }) };
  for (const host of ['localhost', '2130706433', '0x7f.1', ''])
    expect(isRefusal((await run({ http: `http://${host}:${port}` }, own)).output)).toBe(true);
  expect(connections).toEqual([]);
});

test('a check connects to the allowed address of a name, and sends that name', async () => {
  const port = await listen(ALLOWED, echoHost);
  expect(await run({ http: `http://both.test:${port}`, expectedBody: '^both.test:' })).toMatchObject({
    status: 'passing',
  });
  expect((await run({ tcp: `both.test:${port}` })).output).toBe(`TCP connect ${ALLOWED}:${port}: Success`);
});

onLinux('further loopback addresses').test('each redirect is checked, too', async () => {
  const [allowed, other] = [await listen(ALLOWED, echoHost), await listen(OTHER, echoHost)];
  const port = await listen(ALLOWED, ({ url }, response) => {
    response.writeHead(302, { location: `http:/${url}` }).end();
  });
  const via = (target: string) => run({ http: `http://${ALLOWED}:${port}/${target}` });
  expect((await via(`both.test:${allowed}`)).output).toContain(`200 OK Output: both.test:${allowed}`);
  for (const host of [OTHER, 'other.test']) expect(isRefusal((await via(`${host}:${other}`)).output)).toBe(true);
  expect(connections).not.toContain(OTHER);
});

test('the certificate is compared with the name, not with the resolved address', async () => {
  const port = await listen(ALLOWED, echoHost, createTlsServer(SELF_SIGNED));
  const own = { agentTls: () => ({ ca: SELF_SIGNED.cert }) };
  const statusesAt = async (host: string): Promise<string[]> => [
    (await run({ http: `https://${host}:${port}` }, own)).status,
    (await run({ tcp: `${host}:${port}`, tcpUseTls: true }, own)).status,
  ];
  expect(await statusesAt('localhost')).toEqual(['passing', 'passing']);
  expect(await statusesAt('both.test')).toEqual(['critical', 'critical']);
});

test('a gRPC check reaches its service', async () => {
  const server = new GrpcServer({ security: 'plain', address: `${ALLOWED}:0` }, silentLogger);
  await server.start();
  server.health.set('web', 'SERVING');
  const seen = await run({ grpc: `both.test:${server.port}/web` });
  await server.stop();
  expect(seen.status).toBe('passing');
});

test('there is no probe for a script or a container', () => {
  for (const given of [{ args: ['true'] }, { args: ['true'], dockerContainerId: 'c' }])
    expect(probeOf(check(given), limits)).toBeUndefined();
});

const ping = (host: string) => pingProbe(host, guard).run(new AbortController().signal);

test('a ping reaches no other address', async () => {
  expect(isRefusal((await ping('other.test')).output)).toBe(true);
});

skipUnless(pingProblem() === undefined, 'the permission to ping').test('a ping is answered', async () => {
  expect(await ping('both.test')).toEqual({ status: 'passing', output: `ping ${ALLOWED}: Success` });
});
