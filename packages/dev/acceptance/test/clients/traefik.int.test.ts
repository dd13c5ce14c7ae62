import { createServer, type Server } from 'node:http';
import { eventually, freePorts, HttpClient, ProcessCluster, UNSECURED, UNVARIED } from '@tribune/testkit';
import { condaProgram, describeClient, RunningClient } from '../../src/client-program';

describeClient('Traefik', ['traefik', 'micromamba'], () => {
  let cluster: ProcessCluster;
  let backend: Server;
  let traefik: RunningClient;
  let http: HttpClient;

  beforeAll(async () => {
    cluster = await ProcessCluster.start({ ...UNSECURED, ...UNVARIED, clientAgents: 0 });
  });
  afterAll(async () => {
    http?.close();
    await traefik?.stop();
    backend?.close();
    await cluster.dispose();
  });

  const answers = (path: string, wanted: number): Promise<unknown> =>
    eventually(`${path}: ${wanted}`, async () => (await http.send('GET', path)).status === wanted);

  test('routes by the tags of services and by keys', async () => {
    const environment = await condaProgram('traefik', 'traefik=3.7.1');
    const [port, target] = await freePorts(2);
    backend = createServer((_, response) => response.end('web')).listen(target, '127.0.0.1');
    const agent = `127.0.0.1:${cluster.servers[1]!.ports.http}`;
    const catalog = [`--providers.consulcatalog.endpoint.address=${agent}`, '--providers.consulcatalog.watch=true'];
    const keys = [`--providers.consul.endpoints=${agent}`, '--providers.consul.rootkey=traefik'];
    const args = [
      ...catalog,
      ...keys,
      `--entrypoints.web.address=127.0.0.1:${port}`,
      '--global.sendanonymoususage=false',
      '--global.checknewversion=false',
    ];
    const consul = cluster.servers[0]!.http;
    await consul.put('/v1/kv/traefik/http/routers/key/rule', 'Path(`/key`)');
    await consul.put('/v1/kv/traefik/http/routers/key/service', 'key');
    await consul.put('/v1/kv/traefik/http/services/key/loadbalancer/servers/0/url', `http://127.0.0.1:${target}`);
    traefik = new RunningClient('traefik', args, { environment });
    http = new HttpClient(port!);
    await answers('/key', 200);

    const Tags = ['traefik.http.routers.web.rule=Path(`/tag`)'];
    const Check = { TTL: '10m', Status: 'passing' };
    await consul.put('/v1/agent/service/register', { Name: 'web', Address: '127.0.0.1', Port: target, Tags, Check });
    await answers('/tag', 200);
    await consul.put('/v1/agent/check/fail/service:web');
    await answers('/tag', 404);
    await consul.put('/v1/kv/traefik/http/routers/key/rule', 'Path(`/other`)');
    await answers('/other', 200);
  });
});
