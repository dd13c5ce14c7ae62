import type { Client, ClientReadableStream } from '@grpc/grpc-js';
import { NO_ACCESS_CONTROL } from '@tribune/acl';
import { TestMesh } from '@tribune/mesh/testing';
import { openClient, type GrpcServer, type ServiceName } from '@tribune/protocol';
import { qualify, tenant } from '@tribune/tenancy';
import { serveDiscovery } from '../testing/test-discovery';

type Answer = (error: { readonly details: string } | null, value: object) => void;
type Dataplane = Client & { getEnvoyBootstrapParams(request: object, answer: Answer): void };
type Servers = Client & { watchServers(request: object): ClientReadableStream<object> };
type Authority = Client & { watchRoots(request: object): ClientReadableStream<{ readonly trustDomain: string }> };

/** What `consul-dataplane` asks. */
describe('programs that start proxies', () => {
  const mesh = new TestMesh().sidecar('web', { Config: { bind_port: 21 } });
  const clients: Client[] = [];
  let server: GrpcServer;
  const connect = <T extends Client>(name: ServiceName): T => {
    const client = openClient<T>(name, { address: `127.0.0.1:${server.port}`, security: 'plain' });
    clients.push(client);
    return client;
  };

  beforeAll(async () => {
    server = await serveDiscovery(mesh, NO_ACCESS_CONTROL);
  });
  afterAll(async () => {
    for (const client of clients) client.close();
    await server.stop();
  });

  it('get the settings of a proxy, with those of configuration entries', async () => {
    mesh.entry({ Kind: 'proxy-defaults', Name: 'global', Config: { protocol: 'http' }, AccessLogs: { Enabled: true } });
    const client = connect<Dataplane>('hashicorp.consul.dataplane.DataplaneService');
    const ask = (request: object): Promise<unknown> =>
      new Promise((resolve) =>
        client.getEnvoyBootstrapParams(request, (error, value) => resolve(error?.details ?? value)),
      );
    const answer = await ask({ nodeName: 'n1', proxyId: 'web-sidecar-proxy' });
    expect(answer).toMatchObject({ identity: 'web', service: 'web', datacenter: 'dc1', nodeName: 'n1' });
    expect(answer).toMatchObject({
      config: { fields: { bind_port: { numberValue: 21 }, protocol: { stringValue: 'http' } } },
      accessLogs: [expect.stringContaining('StdoutAccessLog')],
    });
    expect(await ask({ nodeName: 'n1', proxyId: 'none' })).toBe('Service not found');
    expect(await ask({ nodeName: 'n2', proxyId: 'web' })).toBe('node not found');
  });

  it('name the tenant of their proxy, and get local names', async () => {
    const tenants = new TestMesh().withTenants('eu').sidecar(qualify(tenant('eu', 'a'), 'web'));
    const own = await serveDiscovery(tenants, NO_ACCESS_CONTROL);
    const address = `127.0.0.1:${own.port}`;
    const client = openClient<Dataplane>('hashicorp.consul.dataplane.DataplaneService', { address, security: 'plain' });
    const ask = (named: object): Promise<unknown> =>
      new Promise((resolve) =>
        client.getEnvoyBootstrapParams({ nodeName: 'n1', proxyId: 'web-sidecar-proxy', ...named }, (error, value) =>
          resolve(error?.details ?? value),
        ),
      );
    const named = { partition: 'eu', namespace: 'a' };
    const marked = { nodeName: qualify(tenant('eu'), 'n1') };
    const answers = await Promise.all([named, { partition: 'eu' }, {}, { namespace: '*' }, marked].map(ask));
    client.close();
    await own.stop();
    expect(answers).toMatchObject([
      { ...named, identity: 'web', nodeName: 'n1' },
      'Service not found',
      'node not found',
      expect.stringContaining('wildcard'),
      expect.stringContaining('U+001F'),
    ]);
  });

  it('are told which servers work, and which certificates to trust', async () => {
    const server = (port: number, status: string): void =>
      void mesh.register({ service: 'consul', id: 'consul', port, meta: { version: '1.2.3' } }, [{ status }]);
    server(8300, 'passing');
    const stream = connect<Servers>('hashicorp.consul.serverdiscovery.ServerDiscoveryService').watchServers({});
    const next = (): Promise<object> => new Promise((resolve) => stream.once('data', resolve));
    expect(await next()).toMatchObject({ servers: [{ address: '127.0.0.1', version: '1.2.3' }] });
    const changed = next();
    server(8300, 'critical');
    expect(await changed).toEqual({ servers: [] });
    const roots = connect<Authority>('hashicorp.consul.connectca.ConnectCAService').watchRoots({});
    const first = await new Promise<{ readonly trustDomain: string }>((resolve) => roots.once('data', resolve));
    expect(first.trustDomain).toBe(TestMesh.trustDomain);
    for (const one of [stream, roots]) one.on('error', () => undefined).cancel();
  });
});
