import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, renameSync } from 'node:fs';
import { connect } from 'node:http2';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { eventually, freePort, TRIBUNE } from '@tribune/testkit';
import { Mesh } from '../../src/mesh/mesh';
import { Requests } from '../../src/mesh/requests';

/** What came with Consul 2.0 and 2.1. `api` and `next` are in the mesh. */
describe('settings of gateways', () => {
  let mesh: Mesh;

  beforeAll(async () => {
    mesh = await Mesh.start();
    const Config = { protocol: 'http', envoy_suppress_envoy_headers: true, envoy_server_header_name: 'shop' };
    await mesh.entry({ Kind: 'proxy-defaults', Name: 'global', Config });
    await mesh.add({ name: 'api' });
    await mesh.add({ name: 'next' });
  });
  afterAll(() => mesh.stop());

  const route = (gateway: string, ...Rules: object[]): Promise<void> =>
    mesh.entry({ Kind: 'http-route', Name: gateway, Parents: [{ Kind: 'api-gateway', Name: gateway }], Rules });

  it('routes have inverted headers, and obey routers when the feature gate is open', async () => {
    const port = await freePort();
    const PassiveHealthCheck = { MaxFailures: 3, ConsecutiveGatewayFailure: 2 };
    const Listeners = [{ Name: 'main', Port: port, Protocol: 'http' }];
    await mesh.entry({
      Kind: 'api-gateway',
      Name: 'door',
      Listeners,
      Defaults: { MaxConnections: 7, PassiveHealthCheck },
    });
    const Headers = [{ Match: 'exact', Name: 'x-role', Value: 'guest', Invert: true }];
    await route('door', { Matches: [{ Headers }], Services: [{ Name: 'api', Limits: { MaxPendingRequests: 9 } }] });
    const toNext = { Match: { HTTP: { PathPrefix: '/next' } }, Destination: { Service: 'next' } };
    await mesh.entry({ Kind: 'service-router', Name: 'api', Routes: [toNext] });
    await mesh.addGateway('api', 'door', await freePort());
    const ask = (path: string, role: string) =>
      fetch(`http://127.0.0.1:${port}${path}`, { headers: { 'x-role': role } });
    const answers = (wanted: string) =>
      eventually(wanted, async () => (await (await ask('/next', 'staff')).text()) === wanted);

    await answers('api');
    expect((await ask('/', 'guest')).status).toBe(404);
    const { headers } = await ask('/', 'staff');
    expect([headers.get('server'), headers.get('x-envoy-upstream-service-time')]).toEqual(['shop', null]);
    const clusters = await mesh.admin('api gateway', '/clusters');
    expect(clusters).toMatch(/^api\..*::default_priority::max_connections::7$/m);
    expect(clusters).toMatch(/^api\..*::default_priority::max_pending_requests::9$/m);
    expect(await mesh.admin('api gateway', '/config_dump')).toContain('"consecutive_gateway_failure": 2');

    await mesh.agent.http.put('/v1/operator/feature/api-gateway-upstream-routing', { Enabled: true });
    await answers('next');
  });

  it.each(['http2', 'grpc'])('a listener for %s has the certificate of the mesh', async (Protocol) => {
    const [name, port] = [`front-${Protocol}`, await freePort()];
    await mesh.entry({ Kind: 'service-defaults', Name: Protocol, Protocol });
    await mesh.add({ name: Protocol, speaksHttp2: true });
    await mesh.entry({
      Kind: 'api-gateway',
      Name: name,
      TLS: { Enabled: true },
      Listeners: [{ Name: 'main', Port: port, Protocol }],
    });
    await route(name, { Services: [{ Name: Protocol }] });
    await mesh.addGateway('api', name, await freePort());
    const { Roots } = await mesh.agent.http.json<{ Roots: { RootCert: string }[] }>('/v1/connect/ca/roots');
    const trusting = { ca: Roots[0]!.RootCert, servername: `${Protocol}.api-gateway.consul` };
    const ask = async (): Promise<string> => {
      const session = connect(`https://127.0.0.1:${port}`, trusting).on('error', () => undefined);
      return (
        await session
          .request()
          .toArray()
          .finally(() => session.destroy())
      ).join('');
    };
    await eventually('an answer by HTTP/2', async () => (await ask()) === Protocol);
  });

  /** An authority of its own, and a certificate for a server. */
  function issue(name: string): { readonly ca: string; readonly cert: Buffer; readonly key: Buffer } {
    const cwd = join(mesh.agent.folder, name);
    mkdirSync(cwd);
    for (const words of ['tls ca create', 'tls cert create -server'])
      execFileSync(process.execPath, [TRIBUNE, ...words.split(' ')], { cwd });
    const read = (end: string): Buffer => readFileSync(join(cwd, `dc1-server-consul-0${end}.pem`));
    return { ca: join(cwd, 'consul-agent-ca.pem'), cert: read(''), key: read('-key') };
  }

  it('a terminating gateway notices a renewed file', async () => {
    const [before, after] = [issue('before'), issue('after')];
    const service = createServer({ cert: after.cert, key: after.key }, (_, response) => response.end('secure'));
    await once(service.listen(0, '127.0.0.1').unref(), 'listening');
    const Port = (service.address() as AddressInfo).port;
    await mesh.agent.http.put('/v1/agent/service/register', { Name: 'secure', Address: '127.0.0.1', Port });
    const Services = [{ Name: 'secure', CAFile: before.ca, SNI: 'localhost' }];
    await mesh.entry({ Kind: 'terminating-gateway', Name: 'exit', Services });
    await mesh.addGateway('terminating', 'exit', await freePort());
    const port = await freePort();
    await mesh.add({ name: 'web', upstreams: { secure: port } });
    const client = new Requests(port);
    const isRefused = async (): Promise<boolean> => {
      await client.one();
      return /ssl\.fail_verify_error: [1-9]/.test(await mesh.admin('terminating gateway', '/stats'));
    };
    await eventually('a certificate that is refused', isRefused);

    renameSync(after.ca, before.ca);
    await mesh.answers(client, 'secure');
    client.close();
    service.close().closeAllConnections();
  });
});
