import { get } from 'node:http';
import { generateKeyPairSync, X509Certificate } from 'node:crypto';
import { Metadata } from '@grpc/grpc-js';
import { newPrivateKey, requestFor } from '@tribune/formats/x509';
import { AgentProcess, eventually, OPERATOR_BY_DEFAULT, ProcessCluster, TOKENS } from '@tribune/testkit';
import { signedToken } from '../src/signed-token';
import { call, plainClient } from '../src/plain-grpc';

const ROOT = 'b1gs3cret-0000-4000-8000-000000000000';
const tokenOf = (name: string): string => `5ec4e700-0000-4000-8000-0000000000${name.charCodeAt(0).toString(16)}`;
const RULES = {
  agent: 'node "c" { policy = "write" } agent "c" { policy = "write" } service_prefix "" { policy = "read" }',
  service: 'service "web" { policy = "write" }',
  dns: 'service_prefix "" { policy = "read" } node_prefix "" { policy = "read" }',
  keys: 'key_prefix "app/" { policy = "write" }',
};

/** A DNS query for the IPv4 addresses of web.service.consul. */
const WEB_ADDRESSES = Buffer.concat([
  Buffer.from('000000000001000000000000', 'hex'),
  Buffer.from('\x03web\x07service\x06consul\0\0\x01\0\x01', 'latin1'),
]);

/** A server and a client agent with `default_policy = "deny"`. */
describe('a client agent with access control', () => {
  const acl = { enabled: true, default_policy: 'deny' };
  let server: AgentProcess;
  let client: AgentProcess;
  const as = (name: string, path: string): string => `${path}${path.includes('?') ? '&' : '?'}token=${name}`;

  beforeAll(async () => {
    const ports = await AgentProcess.choosePorts();
    const tokens = { initial_management: ROOT };
    const options = { server: true, bootstrap: true, connect: { enabled: true } };
    server = await AgentProcess.create('s', { ...options, acl: { ...acl, tokens } }, ports);
    client = await AgentProcess.create('c', {
      retry_join: [`127.0.0.1:${ports.serf_lan}`],
      retry_interval: '1s',
      http_config: { allowed_hosts: ['ui.example.net'] },
      service: { name: 'web', port: 80 },
      acl: {
        ...acl,
        token_ttl: '1s',
        enable_token_persistence: true,
        tokens: { agent: tokenOf('agent'), config_file_service_registration: tokenOf('service') },
      },
    });
    await server.start().ready();
    await server.accepts(ROOT);
    for (const [name, rules] of Object.entries(RULES)) {
      await server.http.put(as(ROOT, '/v1/acl/policy'), { Name: name, Rules: rules });
      await server.http.put(as(ROOT, '/v1/acl/token'), { SecretID: tokenOf(name), Policies: [{ Name: name }] });
    }
    await client.start().ready();
    expect((await client.http.read(as(tokenOf('keys'), '/v1/kv/app/none'))).status).toBe(404);
  });
  afterAll(async () => {
    await client.dispose();
    await server.dispose();
  });

  it.each([
    ['ui.example.net', '', 200],
    ['other.example.net', ROOT, 200],
    ['other.example.net', '', 403],
    ['other.example.net', 'unknown', 403],
    ['other.example.net', 'anonymous', 403],
  ])('answers a browser that calls it %s with the token %j: %i', async (host, token, status) => {
    const headers = { host, 'accept-language': 'en' };
    const url = `http://${client.host}:${client.ports.http}${as(token, '/v1/status/leader')}`;
    const answered = await new Promise((resolve) =>
      get(url, { headers }, (response) => resolve(response.resume().statusCode)),
    );
    expect(answered).toBe(status);
  });

  it('registers its services with their token', async () => {
    const rows = await server.http.until<object[]>(as(ROOT, '/v1/catalog/service/web'), ({ length }) => length > 0);
    expect(rows).toMatchObject([{ Node: 'c' }]);
  });

  it('reads and writes keys with the rights of the token', async () => {
    expect(await client.http.put(as(tokenOf('keys'), '/v1/kv/app/a'), 'value')).toBe('true');
    expect((await client.http.send('GET', as(tokenOf('keys'), '/v1/kv/app/a?raw'))).text).toBe('value');
    const refused = await client.http.send('GET', as(tokenOf('service'), '/v1/kv/app/a'));
    expect(refused.status).toBe(403);
    expect(refused.text).toMatch(
      /^Permission denied: token with AccessorID '.*' lacks permission 'key:read' on "app\/a"$/,
    );
    expect(await client.http.send('GET', '/v1/kv/app/a')).toMatchObject({ status: 403 });
    expect(await client.http.send('GET', as('nobody', '/v1/kv/app/a'))).toMatchObject({
      status: 403,
      text: 'ACL not found',
    });
  });

  it('gives a request that is repeated on one connection each new value, until its token is deleted', async () => {
    const body = { Policies: [{ Name: 'keys' }] };
    const { AccessorID, SecretID } = JSON.parse(await server.http.put(as(ROOT, '/v1/acl/token'), body));
    const read = () => client.http.send('GET', '/v1/kv/app/often?raw', undefined, { 'X-Consul-Token': SecretID });
    for (const text of ['first', 'second']) {
      await server.http.put(as(ROOT, '/v1/kv/app/often'), text);
      for (let i = 0; i < 30; i++) expect(await read()).toMatchObject({ status: 200, text });
    }
    expect(await client.http.send('GET', '/v1/kv/app/often?raw')).toMatchObject({ status: 403 });
    for (let i = 0; i < 3; i++) await read();
    await server.http.send('DELETE', as(ROOT, `/v1/acl/token/${AccessorID}`));
    expect(await read()).toMatchObject({ status: 403, text: 'ACL not found' });
  });

  it('is found by DNS as soon as there is a token for it, which survives a restart', async () => {
    const find = (): Promise<number> =>
      client.dns.resolveSrv('web.service.consul').then(
        (found) => found.length,
        () => 0,
      );
    expect(await find()).toBe(0);
    const body = { Token: tokenOf('dns') };
    expect((await client.http.send('PUT', '/v1/agent/token/dns', JSON.stringify(body))).status).toBe(403);
    await client.http.put(as(tokenOf('agent'), '/v1/agent/token/dns'), body);
    await eventually('an answer of DNS', async () => (await find()) === 1);
    await client.process.stop('SIGKILL');
    client.start();
    await eventually('an answer after the restart', async () => (await find()) === 1);
  });

  it('gives programs that log in by gRPC a certificate, and DNS with the rights of their token', async () => {
    const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'prime256v1' });
    const keys = [publicKey.export({ type: 'spki', format: 'pem' })];
    const Config = { BoundIssuer: 'us', BoundAudiences: ['tribune'], JWTValidationPubKeys: keys };
    await server.http.put(as(ROOT, '/v1/acl/auth-method'), { Name: 'jwt', Type: 'jwt', Config });
    const rule = { AuthMethod: 'jwt', BindType: 'service', BindName: 'web' };
    await server.http.put(as(ROOT, '/v1/acl/binding-rule'), rule);
    const connect = (area: string, file: string, name: string) =>
      plainClient(`hashicorp/consul/${area}/${file}.proto`, `hashicorp.consul.${area}.${name}`, client.ports.grpc);
    const [acl, ca, dns] = [
      connect('acl', 'acl', 'ACLService'),
      connect('connectca', 'ca', 'ConnectCAService'),
      connect('dns', 'dns', 'DNSService'),
    ];
    const login = { authMethod: 'jwt', bearerToken: signedToken({ iss: 'us', aud: 'tribune' }, privateKey) };
    const { token } = await call<{ token: { secretId: string } }>(acl, 'login', login);
    const metadata = new Metadata();
    metadata.set('x-consul-token', token.secretId);

    const { TrustDomain } = await server.http.until<{ TrustDomain: string; ActiveRootID: string }>(
      as(ROOT, '/v1/connect/ca/roots'),
      ({ ActiveRootID }) => Boolean(ActiveRootID),
    );
    const uri = (service: string): string => `spiffe://${TrustDomain}/ns/default/dc/dc1/svc/${service}`;
    const csr = (service: string): Promise<string> => requestFor(newPrivateKey(), { uris: [uri(service)] });
    const { certPem } = await call<{ certPem: string }>(ca, 'sign', { csr: await csr('web') }, metadata);
    expect(new X509Certificate(certPem).subjectAltName).toBe(`URI:${uri('web')}`);
    await expect(call(ca, 'sign', { csr: await csr('db') }, metadata)).rejects.toThrow(/PERMISSION_DENIED/);

    const answers = async (of?: Metadata): Promise<number> => {
      const query = { msg: WEB_ADDRESSES, protocol: 'PROTOCOL_UDP' };
      return (await call<{ msg: Buffer }>(dns, 'query', query, of)).msg.readUInt16BE(6);
    };
    await eventually('the service by DNS', async () => (await answers(metadata)) === 1);

    await call(acl, 'logout', { token: token.secretId });
    await expect(call(ca, 'sign', { csr: await csr('web') }, metadata)).rejects.toThrow(/UNAUTHENTICATED/);
    for (const one of [acl, ca, dns]) one.close();
  });

  it('shows of itself what the token may read', async () => {
    expect(await client.http.send('GET', '/v1/agent/self')).toMatchObject({ status: 403 });
    expect(await client.http.send('GET', as(tokenOf('agent'), '/v1/agent/self'))).toMatchObject({ status: 200 });
    expect(await client.http.json('/v1/agent/services')).toEqual({});
    expect(Object.keys(await client.http.json(as(tokenOf('service'), '/v1/agent/services')))).toEqual(['web']);
    const registration = JSON.stringify({ Name: 'other' });
    const answer = await client.http.send('PUT', as(tokenOf('service'), '/v1/agent/service/register'), registration);
    expect(answer).toMatchObject({
      status: 403,
      text: expect.stringContaining(`lacks permission 'service:write' on "other"`),
    });
  });
});

describe('a client agent whose servers go away one after the other', () => {
  let cluster: ProcessCluster;

  beforeAll(async () => void (cluster = await ProcessCluster.start({ ...OPERATOR_BY_DEFAULT, clientAgents: 1 })));
  afterAll(() => cluster.dispose());

  it('answers reads and writes, and a blocking query gets the next change', async () => {
    const { http } = await cluster.clientAgents[0]!.accepts(TOKENS.operator);
    await http.put('/v1/kv/a', '0');
    for (const [round, server] of cluster.servers.entries()) {
      const index = String((await http.read('/v1/kv/a')).headers['x-consul-index']);
      const waiting = http.send('GET', `/v1/kv/a?raw&index=${index}&wait=10m`);
      await eventually(
        'the query waits',
        async () => (await http.json<{ Watchers: number }>('/v1/kv/a?watchers')).Watchers > 0,
      );
      await server.kill();
      await http.serves();
      await http.put('/v1/kv/a', `after ${round}`);
      expect(await http.read('/v1/kv/a?raw')).toMatchObject({ status: 200, text: `after ${round}` });
      expect(await waiting).toMatchObject({ status: 200, text: `after ${round}` });
      await server.start().ready();
    }
  });
});
