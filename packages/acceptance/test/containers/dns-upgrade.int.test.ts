import { Resolver } from 'node:dns/promises';
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually, WAIT_MAX_MS } from '@tribune/testkit';
import { ComposeProject } from '../../src/containers/compose-project';
import { Container } from '../../src/containers/container';
import { build } from '../../src/containers/engine';

const GATEWAYS = ['dns-gateway-1', 'dns-gateway-2'];
const RESOLVER = 'tribune-test/resolver';
const NEXT = 'tribune-test/dns-gateway';
const EXAMPLE = 'tribune-test/go-gateway';
const QUERIES = 'web.service.consul A\nweb.service.consul SRV\n';
const QUERIES_PER_SECOND = 100;
/** The test ends the load much earlier. */
const LOAD_SECONDS_MAX = 3600;

/** Every query goes to one of the gateways, because nothing is cached. */
const configuration = (gateways: readonly string[]): string => `
server:
  interface: 0.0.0.0
  access-control: 0.0.0.0/0 allow
  module-config: "iterator"
  cache-max-ttl: 0
  cache-max-negative-ttl: 0
  username: ""
  chroot: ""
  pidfile: ""
forward-zone:
  name: "consul."
${gateways.map((address) => `  forward-addr: ${address}@8600`).join('\n')}
`;

function answers(server: string): Promise<string[]> {
  const resolver = new Resolver({ timeout: 10_000 });
  resolver.setServers([server]);
  return eventually(`an answer from ${server}`, () => resolver.resolve4('web.service.consul'));
}

describe('a resolver that knows two DNS gateways', () => {
  const project = new ComposeProject(['deploy/compose/pieces.yaml']);
  const folder = mkdtempSync(join(tmpdir(), 'tribune-resolver-'));
  const containers: Container[] = [];
  chmodSync(folder, 0o755);
  afterAll(async () => {
    for (const container of containers) await container.remove();
    await project.down();
    rmSync(folder, { recursive: true });
  });

  async function run(...command: readonly string[]): Promise<Container> {
    const options = ['--network', project.network, '--volume', `${folder}:/test:ro`];
    const container = await Container.run(RESOLVER, { command, options });
    containers.push(container);
    return container;
  }

  it('gets every answer while one gateway after the other is upgraded, and one is swapped for the example', async () => {
    await build('packages/acceptance/test/containers/resolver/Dockerfile', RESOLVER);
    await build('deploy/Dockerfile', NEXT, '--target', 'dns-gateway', '--build-arg', 'VERSION=999.0.0');
    await build('deploy/examples/Dockerfile', EXAMPLE, '--target', 'dns-gateway');
    await project.up();
    const http = await (await project.container('catalog-api')).http();
    await http.serves();
    await eventually('the agent', () => http.json('/v1/agent/services'));
    await http.put('/v1/agent/service/register', { Name: 'web', Port: 80 });
    http.close();
    const gateways = await Promise.all(GATEWAYS.map((name) => project.container(name)));
    for (const gateway of gateways) await gateway.healthy();

    const addresses = await Promise.all(gateways.map((gateway) => gateway.address()));
    writeFileSync(join(folder, 'unbound.conf'), configuration(addresses));
    writeFileSync(join(folder, 'queries'), QUERIES);
    const resolver = await run('unbound', '-d', '-c', '/test/unbound.conf');
    for (const address of addresses) await answers(`${address}:8600`);
    await answers(await resolver.address());
    const limits = ['-Q', QUERIES_PER_SECOND, '-l', LOAD_SECONDS_MAX, '-t', WAIT_MAX_MS / 1000].map(String);
    const load = await run('dnsperf', '-s', await resolver.address(), '-d', '/test/queries', ...limits);
    for (const name of GATEWAYS) {
      await project.replace(name, NEXT);
      await (await project.container(name)).healthy();
    }
    await project.replace(GATEWAYS[1]!, EXAMPLE);
    await answers(`${addresses[1]}:8600`);
    expect((await load.state()).Status).toBe('running');
    await load.signal('SIGINT');
    await load.ended();
    const report = await load.output();
    expect(report).toMatch(/Queries lost: +0 /);
    expect(report).toMatch(/Response codes: +NOERROR \d+ \(100\.00%\)/);
  });
});
