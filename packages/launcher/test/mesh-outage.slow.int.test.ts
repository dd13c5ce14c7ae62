import { eventually } from '@tribune/testkit';
import { ComposedAgent } from '../src/testing/composed-agent';

const ROOT = '5e2f1c1e-7a53-4f0b-8c55-0d2f6f6f1a01';
const [API, NARROW] = ['6e2f1c1e-7a53-4f0b-8c55-0d2f6f6f1a01', '7e2f1c1e-7a53-4f0b-8c55-0d2f6f6f1a01'];
const acl = (tokens: string) => `acl { enabled = true default_policy = "deny" tokens { agent = "${ROOT}" ${tokens} } }
  performance { rpc_hold_timeout = "300ms" }`;

async function send(to: ComposedAgent, token: string, path: string, method = 'GET', body?: object) {
  const url = `http://127.0.0.1:${to.agent.listening().http}/v1${path}`;
  const response = await fetch(url, { method, body: JSON.stringify(body), headers: { 'X-Consul-Token': token } });
  return { status: response.status, text: await response.text() };
}

test.each([false, true])(
  'an agent serves roots and current decisions while no server is up (tenancy: %s)',
  async (enabled) => {
    const server = new ComposedAgent(
      `${acl(`initial_management = "${ROOT}"`)} tenancy { enabled = ${enabled} }`,
      '-dev',
      '-node=server',
    );
    await server.agent.start();
    // A client agent that starts before its token exists reopens its feed a second later.
    await server.whenRegistered('server', ROOT);
    const join = `-retry-join=127.0.0.1:${server.agent.listening().serfLan}`;
    // The server's policy applies, during the outage as before it.
    const client = new ComposedAgent(
      `${acl('')} default_intention_policy = "allow"`,
      '-dev',
      '-server=false',
      '-node=client',
      join,
    );
    await client.agent.start();
    const write = (path: string, body: object) => send(server, ROOT, path, 'PUT', body);
    const allow = (Name: string, ...sources: string[]) =>
      write('/config', {
        Kind: 'service-intentions',
        Name,
        Sources: sources.map((Name) => ({ Name, Action: 'allow' })),
      });
    const authorize = async (source: string, token = API, Target = 'api') => {
      const ClientCertURI = `spiffe://test.consul/ns/default/dc/dc1/svc/${source}`;
      const { status, text } = await send(client, token, '/agent/connect/authorize', 'POST', { Target, ClientCertURI });
      return status === 200 ? (JSON.parse(text) as { Authorized: boolean }).Authorized : status;
    };
    const roots = () => send(client, API, '/agent/connect/ca/roots');
    try {
      await eventually('the client agent is in the catalog', async () =>
        (await send(client, ROOT, '/health/node/client')).text.includes('serfHealth'),
      );
      await write('/acl/token', { SecretID: API, ServiceIdentities: [{ ServiceName: 'api' }] });
      await write('/acl/policy', { Name: 'narrow', Rules: 'service "api" { policy = "write" }' });
      await write('/acl/token', { SecretID: NARROW, Policies: [{ Name: 'narrow' }] });
      await allow('api', 'web');
      await allow('db', 'api');
      expect([await authorize('web'), await authorize('web', NARROW), await authorize('job')]).toEqual([
        true,
        true,
        false,
      ]);
      for (const source of ['job', 'web', 'job', 'web']) {
        await allow('api', source);
        expect(await authorize('web')).toBe(source === 'web');
      }
      // Both tokens read the agent's one copy, so no request was forwarded.
      const { text: metrics } = await send(server, ROOT, '/../metrics');
      expect(metrics).toMatch(/requests_total.*config/);
      expect(metrics).not.toMatch(/requests_total.*connect\/authorize/);
      await eventually('the roots', async () => (await roots()).status === 200);
      const before = await roots();
      await allow('api', 'cron');
      // A default read waits until the agent has all earlier changes.
      await send(client, ROOT, '/health/node/client');
      await server.stop();

      await eventually('the agent has noticed the outage', async () => (await authorize('cron')) === true);
      expect([await authorize('web'), await authorize('api', API, 'db')]).toEqual([false, 403]);
      expect([await authorize('cron', NARROW), await authorize('api', NARROW, 'db')]).toEqual([true, 403]);
      expect(await roots()).toEqual(before);
    } finally {
      await client.stop();
      await server.stop();
    }
  },
);
