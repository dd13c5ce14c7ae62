import { createServer } from 'node:http';
import { eventually, freePort } from '@tribune/testkit';
import { condaProgram, RunningClient } from '../../../src/client-program';
import { listen, nextNumber, OPERATOR, register, type TokenUser } from './token-user';

const NO_ROUTES = /Configuration received.*"http":\{\}.*providerName=consulcatalog/;

export const traefik: TokenUser = {
  heading: 'Traefik',
  needs: ['traefik', 'micromamba'],
  node: 'edge-1',
  symptoms: {
    'service_prefix ""': NO_ROUTES,
    'node_prefix ""': NO_ROUTES,
    'key_prefix "traefik/"': /KV connection error.*403/,
  },
  async start({ agent, tokenFile }) {
    const environment = { ...(await condaProgram('traefik', 'traefik=3.7.1')), CONSUL_HTTP_TOKEN_FILE: tokenFile };
    const backend = createServer((_, response) => response.end());
    const [Port, port] = [await listen(backend), await freePort()];
    const args = [
      `--providers.consulcatalog.endpoint.address=127.0.0.1:${agent.ports.http}`,
      '--providers.consulcatalog.watch=true',
      `--providers.consul.endpoints=127.0.0.1:${agent.ports.http}`,
      `--entrypoints.web.address=127.0.0.1:${port}`,
      ...['--global.sendanonymoususage=false', '--global.checknewversion=false'],
      ...['--log.level=DEBUG', '--log.nocolor=true'],
    ];
    const put = (key: string, value: string) => agent.http.put(`/v1/kv/traefik/http/${key}`, value, OPERATOR);
    async function newRoutes(): Promise<string[]> {
      const [byTag, byKey] = [`/${nextNumber()}`, `/${nextNumber()}`];
      await register(agent, { Service: 'site', Port, Tags: [`traefik.http.routers.site.rule=Path(\`${byTag}\`)`] });
      await put('routers/key/rule', `Path(\`${byKey}\`)`);
      return [byTag, byKey];
    }
    await put('routers/key/service', 'key');
    await put('services/key/loadbalancer/servers/0/url', `http://127.0.0.1:${Port}`);
    await newRoutes();
    let program = new RunningClient('traefik', args, { environment });
    return {
      async works() {
        for (const path of await newRoutes())
          await eventually(path, async () => (await fetch(`http://127.0.0.1:${port}${path}`)).ok);
      },
      async takeToken() {
        await program.stop();
        program = new RunningClient('traefik', args, { environment });
      },
      report: () => program.output,
      async stop() {
        await program.stop();
        backend.close();
      },
    };
  },
};
