import { eventually } from '@tribune/testkit';
import { ComposeProject } from '../../src/containers/compose-project';
import { answers, underDnsLoad } from '../../src/containers/dns-load';
import { build } from '../../src/containers/engine';
import { expectNoFailedQuery } from '../../src/dns-load';

const GATEWAYS = ['dns-gateway-1', 'dns-gateway-2'];
const NEXT = 'tribune-test/dns-gateway';
const EXAMPLE = 'tribune-test/go-gateway';

describe('a resolver that knows two DNS gateways', () => {
  const project = new ComposeProject(['deploy/compose/pieces.yaml']);
  afterAll(() => project.down());

  it('gets every answer while one gateway after the other is upgraded, and one is swapped for the example', async () => {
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
    const report = await underDnsLoad(project.network, addresses, async () => {
      for (const name of GATEWAYS) {
        await project.replace(name, NEXT);
        await (await project.container(name)).healthy();
      }
      await project.replace(GATEWAYS[1]!, EXAMPLE);
      await answers(`${addresses[1]}:8600`);
    });
    expectNoFailedQuery(report);
  });
});
