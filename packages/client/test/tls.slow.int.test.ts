import { execFile, execFileSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createSecureServer } from 'node:http2';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Server, ServerCredentials } from '@grpc/grpc-js';
import { fromJSON } from '@grpc/proto-loader';
import { eventually } from '@tribune/testkit';
import { Tribune } from '../src';
import { connectGrpc, grpcTransport } from '../src/grpc-api';
import { DEFINITIONS } from '../src/grpc-api/proto/definitions';
import { Requests } from '../src/http/requests';
import { settingsFrom } from '../src/settings';
import { freePorts } from '../src/testing/free-ports';
import { startTribune } from '../src/testing';
import { TRIBUNE } from './servers';

const folder = mkdtempSync(join(tmpdir(), 'tribune-tls-'));
const file = (name: string): string => join(folder, name);
const CLIENT = { cert: file('dc1-client-consul-0.pem'), key: file('dc1-client-consul-0-key.pem') };
const AUTHORITY = file('consul-agent-ca.pem');

/** It asks for a certificate, and answers with the request. */
const server = () =>
  createServer(
    {
      cert: readFileSync(file('dc1-server-consul-0.pem')),
      key: readFileSync(file('dc1-server-consul-0-key.pem')),
      ca: readFileSync(AUTHORITY),
      requestCert: true,
    },
    async (request, response) => {
      if (request.url === '/silent') return;
      const body = Buffer.concat(await request.toArray()).toString();
      response.end(JSON.stringify({ method: request.method, token: request.headers['x-consul-token'], body }));
    },
  );

let address: string;
let running: ReturnType<typeof server>;
beforeAll(async () => {
  const tls = (...argv: string[]): Buffer => execFileSync(TRIBUNE, ['tls', ...argv], { cwd: folder, stdio: 'pipe' });
  tls('ca', 'create');
  tls('cert', 'create', '-server');
  tls('cert', 'create', '-client');
  running = server();
  await new Promise<void>((resolve) => running.listen(0, '127.0.0.1', resolve));
  address = `https://127.0.0.1:${(running.address() as AddressInfo).port}`;
});
afterAll(() => {
  running.close().closeAllConnections();
  rmSync(folder, { recursive: true });
});

test('certificates come from the files that the environment names', async () => {
  const environment = { CONSUL_CACERT: AUTHORITY, CONSUL_CLIENT_CERT: CLIENT.cert, CONSUL_CLIENT_KEY: CLIENT.key };
  const transport = new Requests(settingsFrom({ address, token: 'secret' }, environment));
  const answer = await transport.send('/', { method: 'PUT', body: 'ä' });
  expect(answer.json()).toEqual({ method: 'PUT', token: 'secret', body: 'ä' });
});

test('a body has its length with DELETE, and the name of the server can be an IP address', async () => {
  const read = (path: string) => readFileSync(path);
  const tls = { ca: read(AUTHORITY), cert: read(CLIENT.cert), key: read(CLIENT.key) };
  const to = (servername: string) =>
    new Requests(settingsFrom({ address, timeoutMs: Infinity, tls: { ...tls, servername } }, {}));
  const answer = await to('127.0.0.1').send('/', { method: 'DELETE', body: 'ä' });
  expect(answer.json()).toMatchObject({ method: 'DELETE', body: 'ä' });
  await expect(to('10.0.0.1').send('/', {})).rejects.toThrow('ERR_TLS_CERT_ALTNAME_INVALID');
});

test("with Node's own authorities, requests do not share one connection of HTTP/2", async () => {
  const [cert, key] = ['.pem', '-key.pem'].map((end) => readFileSync(file(`dc1-server-consul-0${end}`)));
  const agent = createSecureServer({ cert, key, allowHTTP1: true }, ({ httpVersion }, response) =>
    response.end(JSON.stringify([httpVersion])),
  );
  await new Promise<void>((resolve) => agent.listen(0, '127.0.0.1', resolve));
  const program = `new (require(process.argv[1]).Tribune)().kv.keys('a').then((keys) => console.log(keys[0]))`;
  const env = { NODE_EXTRA_CA_CERTS: AUTHORITY, TRIBUNE_HTTP_ADDR: `https://127.0.0.1:${agent.address().port}` };
  const { stdout } = await promisify(execFile)(process.execPath, ['-e', program, join(__dirname, '..')], { env });
  agent.close();
  expect(stdout).toBe('1.1\n');
});

test('the time limit holds', async () => {
  const tls = { ca: readFileSync(AUTHORITY), cert: readFileSync(CLIENT.cert), key: readFileSync(CLIENT.key) };
  const transport = new Requests(settingsFrom({ address, timeoutMs: 200, tls }, {}));
  await expect(transport.send('/silent')).rejects.toMatchObject({ code: 'TIMEOUT' });
});

test('a server with the certificate of somebody else gets no request', async () => {
  const transport = new Requests(settingsFrom({ address, timeoutMs: Infinity, tls: { servername: 'localhost' } }, {}));
  await expect(transport.send('/', {})).rejects.toThrow('SELF_SIGNED_CERT_IN_CHAIN');
});

test('connectGrpc reads the same environment', async () => {
  const agent = new Server();
  const get = ({ metadata }, respond) => respond(null, { entry: { key: metadata.get('x-consul-token')[0] } });
  agent.addService(fromJSON(DEFINITIONS)['tribune.kv.v1.KV'] as never, { get });
  const [cert_chain, private_key] = ['', '-key'].map((part) => readFileSync(file(`dc1-server-consul-0${part}.pem`)));
  const secure = ServerCredentials.createSsl(readFileSync(AUTHORITY), [{ cert_chain, private_key }], true);
  const port = await new Promise<number>((resolve) =>
    agent.bindAsync('127.0.0.1:0', secure, (_, bound) => resolve(bound)),
  );
  writeFileSync(file('token'), 'secret\n');
  const tokenWith = async (serverName: string): Promise<string> => {
    const environment = jest.replaceProperty(process, 'env', {
      CONSUL_GRPC_ADDR: `127.0.0.1:${port}`,
      CONSUL_HTTP_TOKEN_FILE: file('token'),
      CONSUL_CACERT: AUTHORITY,
      CONSUL_CLIENT_CERT: CLIENT.cert,
      CONSUL_CLIENT_KEY: CLIENT.key,
      CONSUL_TLS_SERVER_NAME: serverName,
    });
    const { kv, close } = connectGrpc();
    environment.restore();
    return (await kv.get({}).finally(close)).entry!.key;
  };
  try {
    for (const name of ['', 'server.dc1.consul']) expect(await tokenWith(name)).toBe('secret');
    for (const name of ['127.0.0.2', 'server.dc2.consul']) await expect(tokenWith(name)).rejects.toThrow('altnames');
  } finally {
    agent.forceShutdown();
  }
});

test.each([
  ['HTTP', 'https', undefined],
  ['gRPC', 'grpc_tls', grpcTransport],
])('over %s, changed files take effect, and half-written ones do not', async (_, listener, transport) => {
  const [port] = await freePorts(1);
  const own = { cert_file: file('dc1-server-consul-0.pem'), key_file: file('dc1-server-consul-0-key.pem') };
  const secret = '11111111-1111-4111-8111-111111111111';
  const agent = await startTribune({
    binary: TRIBUNE,
    configuration: {
      ports: { [listener]: port },
      tls: { defaults: { ca_file: AUTHORITY, ...own } },
      acl: { enabled: true, default_policy: 'deny', tokens: { initial_management: secret } },
    },
  });
  const files = { TRIBUNE_CACERT: file(`${listener}.pem`), TRIBUNE_HTTP_TOKEN_FILE: file(`${listener}.token`) };
  copyFileSync(CLIENT.cert, files.TRIBUNE_CACERT);
  writeFileSync(files.TRIBUNE_HTTP_TOKEN_FILE, secret.replace('1', '2'));
  const warnings: string[] = [];
  const environment = jest.replaceProperty(process, 'env', files);
  const onWarning = ({ message }) => void warnings.push(message);
  const { kv } = new Tribune({ address: `https://127.0.0.1:${port}`, transport, onWarning, timeoutMs: 2_000 });
  environment.restore();
  const outcome = () => kv.set('a', 'b').then(String, ({ code }) => code);
  try {
    expect(await outcome()).toMatch(/UNREACHABLE|INTERRUPTED|TIMEOUT/);
    copyFileSync(AUTHORITY, files.TRIBUNE_CACERT);
    await eventually('the new CA', async () => (await outcome()) === 'FORBIDDEN');
    writeFileSync(files.TRIBUNE_HTTP_TOKEN_FILE, `\ufeff${secret}\r\n`);
    await eventually('the new token', async () => (await outcome()) === 'true');
    for (const path of Object.values(files)) writeFileSync(path, '');
    await eventually('two warnings', async () => (await outcome()) === 'true' && warnings.length === 2);
    expect(warnings).toEqual(Array(2).fill(expect.stringContaining('is ignored')));
  } finally {
    await agent.stop();
  }
});

// The name `0.0.0.0` reaches this machine, but does not count as loopback.
test.each<[string, Record<string, string>, RegExp]>([
  ['127.0.0.1', { CONSUL_HTTP_TOKEN: 'secret' }, /^served$/],
  ['localhost', { CONSUL_HTTP_TOKEN: 'secret' }, /^served$/],
  ['0.0.0.0', {}, /UNAVAILABLE.*write http:/],
  ['0.0.0.0', { CONSUL_HTTP_TOKEN: 'secret' }, /UNAVAILABLE.*write http:..0.0.0.0:/],
  ['0.0.0.0', { CONSUL_GRPC_CACERT: AUTHORITY }, /UNAVAILABLE.*write http:/],
  ['http://0.0.0.0', { CONSUL_HTTP_TOKEN: 'secret' }, /^served$/],
  ['https://127.0.0.1', {}, /UNAVAILABLE/],
])('connectGrpc meets a plain-text port at %s with a CA for HTTPS and %j', async (host, variables, expected) => {
  const agent = new Server();
  const put = jest.fn((_, respond) => respond(null, {}));
  const watch = (call) => call.write({ snapshot: {} });
  agent.addService(fromJSON(DEFINITIONS)['tribune.kv.v1.KV'] as never, { put, watch });
  const port = await new Promise<number>((resolve) =>
    agent.bindAsync('127.0.0.1:0', ServerCredentials.createInsecure(), (_, bound) => resolve(bound)),
  );
  const environment = jest.replaceProperty(process, 'env', { CONSUL_CACERT: AUTHORITY, ...variables });
  const { kv, close } = connectGrpc({ address: `${host}:${port}` });
  environment.restore();
  const calls = [kv.put({}), kv.watch({})[Symbol.asyncIterator]().next()];
  const results = await Promise.all(calls.map((call) => call.then(() => 'served', String)));
  close();
  agent.forceShutdown();
  for (const result of results) expect(result).toMatch(expected);
  expect(put).toHaveBeenCalledTimes(expected.test('served') ? 1 : 0);
});
