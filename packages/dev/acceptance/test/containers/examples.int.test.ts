import { Resolver } from 'node:dns/promises';
import { eventually, type HttpClient } from '@tribune/testkit';
import { ComposeProject } from '../../src/containers/compose-project';
import { Container } from '../../src/containers/container';
import { build } from '../../src/containers/engine';

const WEB_SERVER = "require('node:http').createServer((_, answer) => answer.end(process.env.HOSTNAME)).listen(80)";
const INSTANCES = ['blue', 'green'];

/** The programs in deploy/examples use nothing of Tribune but proto/. */
describe('the examples, beside the services in deploy/compose/pieces.yaml', () => {
  const project = new ComposeProject(['deploy/compose/pieces.yaml']);
  const containers: Container[] = [];
  let http: HttpClient;

  async function run(image: string, command: readonly string[], ...options: readonly string[]): Promise<Container> {
    const container = await Container.run(image, { command, options: ['--network', project.network, ...options] });
    containers.push(container);
    return container;
  }

  beforeAll(async () => {
    for (const name of ['dns-gateway', 'balancer'])
      await build('deploy/examples/Dockerfile', `tribune-test/${name}`, '--target', name);
    await project.up();
    http = await (await project.container('catalog-api')).http();
    await http.serves();
    await eventually('the agent', () => http.json('/v1/agent/services'));
    for (const name of INSTANCES) {
      const server = await run('node:26-bookworm-slim', ['node', '-e', WEB_SERVER], '--hostname', name);
      const service = { ID: name, Name: 'web', Address: await server.address(), Port: 80 };
      await http.put('/v1/agent/service/register', service);
    }
  });
  afterAll(async () => {
    http?.close();
    for (const container of containers) await container.remove();
    await project.down();
  });

  it('the DNS gateway takes the place of one of Tribune', async () => {
    await project.replace('dns-gateway-2', 'tribune-test/dns-gateway');
    const gateway = await project.container('dns-gateway-2');
    const resolver = new Resolver({ timeout: 10_000 });
    resolver.setServers([`${await gateway.address()}:8600`]);
    const addresses = await Promise.all(containers.map((container) => container.address()));
    const found = await eventually('addresses', () => resolver.resolve4('web.service.consul'));
    expect(found.sort()).toEqual(addresses.sort());
    const records = await resolver.resolveSrv('web.service.consul');
    expect(records.map(({ port }) => port)).toEqual([80, 80]);
    const targets = await Promise.all(records.map(({ name }) => resolver.resolve4(name)));
    expect(targets.flat().sort()).toEqual(addresses);
  });

  it('the balancer sends requests to the healthy instances in turn', async () => {
    const catalog = ['--env', 'TRIBUNE_CATALOG_ADDRESS=catalog-api:8502'];
    const balancer = await run('tribune-test/balancer', [], ...catalog, '--publish', '127.0.0.1::8080');
    const client = await balancer.http('8080');
    const names = async (): Promise<string[]> => {
      const answers = [];
      for (let i = 0; i < 4; i++) answers.push((await client.send('GET', '/')).text);
      return answers;
    };
    await eventually('two instances', async () => new Set(await names()).size === 2);
    expect((await names()).sort()).toEqual(['blue', 'blue', 'green', 'green']);
    await http.put('/v1/agent/service/deregister/blue');
    await eventually('one instance', async () => (await names()).every((name) => name === 'green'));
    client.close();
  });
});
