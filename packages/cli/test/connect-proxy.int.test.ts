import { once } from 'node:events';
import { createServer, request, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { eventually, freePort } from '@tribune/testkit';
import { CliAgent } from './cli-agent';

/** `api` answers requests with its name. */
let agent: CliAgent;
let application: Server;
beforeAll(async () => {
  agent = await CliAgent.start();
  application = createServer((_, response) => void response.end('api'));
  await once(application.listen(0, '127.0.0.1'), 'listening');
});
afterAll(async () => {
  await agent.stop();
  application.close();
});

const applicationPort = (): number => (application.address() as AddressInfo).port;
const ask = (port: number): Promise<string> =>
  new Promise((resolve) => {
    const sent = request({ port, host: '127.0.0.1', agent: false }, (response) =>
      response.on('data', (text: Buffer) => resolve(text.toString())),
    );
    sent.on('error', () => resolve('')).end();
  });
const register = (service: object): Promise<string> => agent.put('/v1/agent/service/register', JSON.stringify(service));

test('proxies that know only names connect two services, and leave the catalog when they end', async () => {
  const [inbound, outbound, query, profiles] = [await freePort(), await freePort(), await freePort(), await freePort()];
  const api = agent.begin(
    ...['connect', 'proxy', '-service=api', `-service-addr=127.0.0.1:${applicationPort()}`],
    ...[`-listen=127.0.0.1:${inbound}`, '-register', '-register-id=1'],
  );
  const body = '{"Name":"any","Service":{"Service":"api"}}';
  await fetch(`http://${agent.address}/v1/query`, { method: 'POST', body });
  const web = agent.begin(
    ...['connect', 'proxy', '-service=web', `-upstream=api:${outbound}`, `-upstream=any.query:${query}`],
    `-pprof-addr=127.0.0.1:${profiles}`,
  );
  await eventually(async () => (await ask(outbound)) === 'api');
  expect(await ask(query)).toBe('api');
  expect(await fetch(`http://127.0.0.1:${profiles}/debug/pprof/goroutine`)).toMatchObject({ status: 200 });
  const registered = JSON.parse(await agent.get('/v1/agent/service/api-proxy-1')) as object;
  expect(registered).toMatchObject({ Kind: 'connect-proxy', Service: 'api-proxy', Port: inbound });
  for (const { terminal, ended } of [api, web]) {
    terminal.pressCtrlC();
    expect(await ended).toBe(0);
  }
  expect(web.terminal.stdout).toContain(
    `==> Consul Connect proxy starting...
    Configuration mode: Flags
               Service: web
              Upstream: api => 127.0.0.1:${outbound}
              Upstream: any => 127.0.0.1:${query}
       Public listener: Disabled

==> Log data will now stream in as it occurs:
`,
  );
  expect(await agent.get('/v1/agent/services')).toBe('{}');
});

test('the proxy of a sidecar does what its registration says, also when that changes', async () => {
  const [first, second] = [await freePort(), await freePort()];
  const api = { Name: 'api', Port: applicationPort(), Connect: { SidecarService: { Port: await freePort() } } };
  await register(api);
  const web = (LocalBindPort: number): object => ({
    ...{ Name: 'web', Port: 80 },
    Connect: { SidecarService: { Proxy: { Upstreams: [{ DestinationName: 'api', LocalBindPort }] } } },
  });
  await register(web(first));
  const proxies = ['api', 'web'].map((id) => agent.begin('connect', 'proxy', '-sidecar-for', id));
  await eventually(async () => (await ask(first)) === 'api');
  await register(web(second));
  await eventually(async () => (await ask(second)) === 'api');
  expect(await ask(first)).toBe('');
  for (const { terminal } of proxies) terminal.pressCtrlC();
  await Promise.all(proxies.map(({ ended }) => ended));
  for (const id of ['api', 'web']) await agent.put(`/v1/agent/service/deregister/${id}`);
});

test.each([
  [[], 'Error preparing configuration: -service or -proxy-id must be specified so that proxy can configure itself.'],
  [['-service=web', 'x'], 'Should have no non-flag arguments.'],
  [['-service=web', '-register'], 'Failed initializing registration: -register may only be specified with -service'],
  [['-service=web', '-listen=:1'], 'Error preparing configuration: -service-addr must be specified with -listen'],
  [
    ['-service=web', '-listen=1', '-service-addr=:1'],
    'Error preparing configuration: -listen: "1" is not address:port',
  ],
  [['-sidecar-for=no'], 'Error preparing configuration: No sidecar proxy registered for no'],
  [['-service=web', '-log-level=x'], 'Invalid log level: x. Valid log levels are: [TRACE DEBUG INFO WARN ERR ERROR]'],
])('%j is refused', async (flags, reason) => {
  const { code, stderr } = await agent.run('connect', 'proxy', ...flags);
  expect(code).toBe(1);
  expect(stderr.startsWith(`==> ${reason}`)).toBe(true);
});

test.each([
  ['x', 'Upstream value should be name:addr in "x"'],
  ['x.z:1', `Upstream type must be blank, 'service', or 'query'. Got: "z"`],
  ['x:y', '"y" is not a port or address:port'],
])('the upstream %s is refused', async (upstream, reason) => {
  const { code, stderr } = await agent.run('connect', 'proxy', '-service=web', '-upstream', upstream);
  expect(code).toBe(1);
  expect(stderr).toContain(`invalid value "${upstream}" for flag -upstream: ${reason}`);
});
