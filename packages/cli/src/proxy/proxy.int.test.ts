import { once } from 'node:events';
import { createServer, connect, type AddressInfo, type Server, type Socket } from 'node:net';
import { connect as connectTls, createServer as createTlsServer } from 'node:tls';
import { readFileSync } from 'node:fs';
import type { HttpClient, HttpRequest, HttpResponse, Sent } from '@tribune/agent-client/http-client';
import { TestAuthority } from '@tribune/formats/testing';
import type { ParametersOf } from '@tribune/http-api';
import { addressOf } from '@tribune/http-api/address';
import { systemClock } from '@tribune/platform';
import { eventually, freePort, RecordingLogger, WAIT_MAX_MS } from '@tribune/testkit';
import { inboundDefaults, type Inbound, type ProxyConfiguration, type Upstream } from './configuration';
import { Proxy } from './proxy';

const uriOf = (service: string): string => `spiffe://td/ns/default/dc/dc1/svc/${service}`;

/** Answers what a proxy asks its agent. */
class FakeAgent {
  /** Service → port of its proxy. */
  readonly instances = new Map<string, number>();
  /** Services that may not connect. */
  readonly denied = new Set<string>();
  private readonly answers: Readonly<Record<string, (service: string, request: HttpRequest) => unknown>> = {
    'agent/connect/ca/leaf': (service) => this.leaf(service),
    'agent/connect/ca': () => ({ Roots: [{ RootCert: readFileSync(this.authority.caFile, 'utf8') }] }),
    'health/connect': (service) => this.entries(service),
    'agent/connect': (_, { body }) => {
      const { ClientCertURI } = JSON.parse(String(body)) as { readonly ClientCertURI: string };
      const isDenied = [...this.denied].some((one) => ClientCertURI === uriOf(one));
      return { Authorized: !isDenied, Reason: 'the rules' };
    },
  };

  constructor(private readonly authority: TestAuthority) {}

  /** A blocking query waits until the signal aborts. */
  async request(request: HttpRequest): Promise<HttpResponse> {
    const { path, query, signal } = request;
    if (query['index'] !== undefined) await once(signal!, 'abort');
    const [, area, name] = /^\/v1\/(.*)\/([^/]+)$/.exec(path)!;
    const value = await this.answers[area!]!(name!, request);
    return { status: 200, headers: { 'x-consul-index': '5' }, body: Buffer.from(JSON.stringify(value)) };
  }

  async ask(name: 'GET /v1/kv/{key}', given: ParametersOf<'GET /v1/kv/{key}'>, sent: Sent): Promise<unknown> {
    return JSON.parse((await this.request({ ...addressOf(name, given), ...sent })).body.toString());
  }

  private async leaf(service: string): Promise<object> {
    await this.authority.write(service, { dnsNames: [], ipAddresses: [], uris: [uriOf(service)] });
    const read = (file: string): string => readFileSync(file, 'utf8');
    return {
      CertPEM: read(this.authority.certFile(service)),
      PrivateKeyPEM: read(this.authority.keyFile(service)),
    };
  }

  private entries(service: string): object[] {
    const port = this.instances.get(service);
    if (port === undefined) return [];
    const Service = { Service: 'x', Address: '127.0.0.1', Port: port, Proxy: { DestinationServiceName: service } };
    return [{ Node: { Address: '', Datacenter: 'dc1' }, Service }];
  }
}

let authority: TestAuthority;
let agent: FakeAgent;
let application: Server;
const logger = new RecordingLogger();
const proxies: Proxy[] = [];
const errors = (): string => JSON.stringify(logger.records.filter(({ level }) => level === 'error'));

const proxyOf = (configuration: ProxyConfiguration): Proxy => {
  const proxy = new Proxy({ client: agent as unknown as HttpClient, clock: systemClock, logger });
  proxies.push(proxy);
  proxy.configure(configuration);
  return proxy;
};
const inboundAt = (port: number): Inbound => ({
  ...inboundDefaults,
  listen: { host: '127.0.0.1', port },
  application: { host: '127.0.0.1', port: (application.address() as AddressInfo).port },
});
const upstreamAt = (port: number, name: string): Upstream => ({
  ...{ listen: { host: '127.0.0.1', port }, name, isQuery: false, datacenter: '', connectMs: WAIT_MAX_MS },
});
const isOpen = async (port: number): Promise<boolean> => {
  const socket = connect(port, '127.0.0.1');
  return new Promise((resolve) => {
    socket.once('connect', () => resolve(true)).once('error', () => resolve(false));
  }).finally(() => socket.destroy()) as Promise<boolean>;
};

/** Sends a text, ends its own side, and gives the answer. */
async function ask(port: number, text: string): Promise<string> {
  const socket = connect({ port, host: '127.0.0.1', allowHalfOpen: true });
  socket.on('error', () => undefined).end(text);
  const chunks: Buffer[] = [];
  socket.on('data', (chunk: Buffer) => chunks.push(chunk));
  await once(socket, 'close');
  return Buffer.concat(chunks).toString();
}

beforeAll(async () => {
  authority = await TestAuthority.create();
  agent = new FakeAgent(authority);
  // Answers when the caller has said everything.
  application = createServer({ allowHalfOpen: true }, (socket: Socket) => {
    let size = 0;
    socket.on('data', (chunk) => (size += chunk.length)).on('end', () => socket.end(`${size} bytes`));
    socket.on('error', () => undefined);
  });
  await once(application.listen(0, '127.0.0.1'), 'listening');
  const port = await freePort();
  agent.instances.set('api', port);
  proxyOf({ service: 'api', inbound: inboundAt(port), upstreams: [] });
  await eventually('the proxy of api', () => isOpen(port));
});
afterEach(() => {
  agent.denied.clear();
  for (const proxy of proxies.splice(1)) proxy.close();
  logger.records.length = 0;
});
afterAll(() => {
  for (const proxy of proxies) proxy.close();
  application.close();
  authority.remove();
});

test('a service reaches another one, and each side can end first', async () => {
  const port = await freePort();
  proxyOf({ service: 'web', upstreams: [upstreamAt(port, 'api')] });
  await eventually('the upstream', () => isOpen(port));
  expect(await ask(port, 'hello')).toBe('5 bytes');
  expect(await ask(port, 'x'.repeat(3_000_000))).toBe('3000000 bytes');
});

test('who is denied does not reach the application', async () => {
  const port = await freePort();
  proxyOf({ service: 'web', upstreams: [upstreamAt(port, 'api')] });
  await eventually('the upstream', () => isOpen(port));
  agent.denied.add('web');
  expect(await ask(port, 'hello')).toBe('');
  expect(errors()).toContain('authz denied: the rules');
});

test('another service at the address of an instance gets nothing', async () => {
  const port = await freePort();
  agent.instances.set('db', agent.instances.get('api')!);
  proxyOf({ service: 'web', upstreams: [upstreamAt(port, 'db')] });
  await eventually('the upstream', () => isOpen(port));
  expect(await ask(port, 'secret')).toBe('');
  expect(errors()).toContain(`peer certificate mismatch got ${uriOf('api')}, want db in dc1`);
});

test('a server whose certificate another authority has signed gets nothing', async () => {
  const stranger = await TestAuthority.create();
  await stranger.write('db', { uris: [uriOf('db')] });
  const own = { cert: readFileSync(stranger.certFile('db')), key: readFileSync(stranger.keyFile('db')) };
  const heard: Buffer[] = [];
  const server = createTlsServer(own, (socket) => socket.on('data', (chunk: Buffer) => heard.push(chunk)));
  server.on('tlsClientError', () => undefined).listen(0, '127.0.0.1');
  await once(server, 'listening');
  agent.instances.set('db', (server.address() as AddressInfo).port);
  const port = await freePort();
  proxyOf({ service: 'web', upstreams: [upstreamAt(port, 'db')] });
  await eventually('the upstream', () => isOpen(port));
  expect([await ask(port, 'secret'), heard]).toEqual(['', []]);
  expect(errors()).toContain('certificate signed by unknown authority');
  server.close();
  stranger.remove();
});

test('a caller without a certificate, or with one of another authority, is refused', async () => {
  const stranger = await TestAuthority.create();
  await stranger.write('web', { uris: [uriOf('web')] });
  const own = { cert: readFileSync(stranger.certFile('web')), key: readFileSync(stranger.keyFile('web')) };
  for (const certificate of [{}, own]) {
    const port = agent.instances.get('api')!;
    const socket = connectTls({ port, host: '127.0.0.1', rejectUnauthorized: false, ...certificate });
    const said: Buffer[] = [];
    socket.on('data', (chunk: Buffer) => said.push(chunk)).on('error', () => undefined);
    socket.end('hello');
    await once(socket, 'close');
    expect(said).toEqual([]);
  }
  stranger.remove();
  expect(errors().match(/failed TLS verification/g)).toHaveLength(2);
});

test('a connection without a handshake ends after some time', async () => {
  const port = await freePort();
  proxyOf({ service: 'api', inbound: { ...inboundAt(port), handshakeMs: 100 }, upstreams: [] });
  await eventually('the port', () => isOpen(port));
  const socket = connect(port, '127.0.0.1').resume();
  await once(socket, 'close');
});

test('a new configuration opens and closes ports, and leaves the others alone', async () => {
  const [kept, old, fresh] = [await freePort(), await freePort(), await freePort()];
  const upstreams = (...ports: number[]) => ports.map((port) => upstreamAt(port, 'api'));
  const proxy = proxyOf({ service: 'web', upstreams: upstreams(kept, old) });
  await eventually('the upstreams', async () => (await isOpen(kept)) && isOpen(old));
  const lasting = connect({ port: kept, host: '127.0.0.1', allowHalfOpen: true });
  lasting.write('12345');
  proxy.configure({ service: 'web', upstreams: upstreams(kept, fresh) });
  await eventually('the new port', () => isOpen(fresh));
  expect(await isOpen(old)).toBe(false);
  lasting.end('67');
  const [answer] = (await once(lasting, 'data')) as [Buffer];
  expect(answer.toString()).toBe('7 bytes');
});
