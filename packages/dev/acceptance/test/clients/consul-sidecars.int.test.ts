import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { AgentProcess, eventually } from '@tribune/testkit';
import { describeClient, RunningClient } from '../../src/client-program';

/** Agents use gRPC for these calls since 1.14. No registry has such a version, so it must be named. */
const CONSUL = process.env.CONSUL_BINARY ?? 'consul-1.14';
const ROOT = '11111111-2222-3333-4444-555555555555';
const MISSING = '99999999-2222-3333-4444-555555555555';

describeClient("Consul's client agent with ACLs and a sidecar", [CONSUL], () => {
  let server: AgentProcess;
  let client: AgentProcess;
  let consul: RunningClient;
  const request = (path: string, method = 'GET', token = ROOT) =>
    fetch(`http://127.0.0.1:${client.ports.http}${path}`, { method, headers: { 'X-Consul-Token': token } });

  beforeAll(async () => {
    const acl = { enabled: true, default_policy: 'deny', tokens: { initial_management: ROOT, agent: ROOT } };
    server = (await AgentProcess.create('s1', { server: true, bootstrap_expect: 1, acl })).start();
    client = await AgentProcess.create('c1', {
      acl,
      retry_join: [`127.0.0.1:${server.ports.serf_lan}`],
      retry_interval: '1s',
      service: { name: 'web', port: 80, token: ROOT, connect: { sidecar_service: {} } },
    });
    const environment = { CHECKPOINT_DISABLE: '1' };
    consul = new RunningClient(CONSUL, ['agent', `-config-file=${join(client.folder, 'agent.json')}`], { environment });
    await eventually('the sidecar', async () => consul.output.includes('Synced service: service=web-sidecar-proxy'));
    await eventually('a gRPC call with the token', async () => (await request('/v1/peerings')).ok);
  });
  afterAll(async () => {
    await consul.stop();
    await Promise.all([server.dispose(), client.dispose()]);
  });

  test('uses the token of each request', async () => {
    expect((await request('/v1/exported-services')).status).toBe(200);
    expect(await (await request('/v1/peerings', 'GET', '')).text()).toContain('lacks permission');
  });

  test('waits in blocking queries', async () => {
    const index = (await request('/v1/peerings')).headers.get('x-consul-index');
    const startedMs = performance.now();
    await request(`/v1/peerings?index=${index}&wait=1s`);
    expect(performance.now() - startedMs).toBeGreaterThan(950);
  });

  test('does not poll for the trust bundles of its sidecar', async () => {
    const fetches = async () => {
      const { Counters } = (await (await request('/v1/agent/metrics')).json()) as {
        Counters: { Name: string; Count: number }[];
      };
      return Counters.find(({ Name }) => Name.endsWith('grpc.client.request.count'))?.Count ?? 0;
    };
    // The metrics are those of the last complete interval of ten seconds.
    await sleep(20_000);
    expect(await fetches()).toBeLessThan(20);
  });

  test('resolves a token with a templated policy', async () => {
    const TemplatedPolicies = [{ TemplateName: 'builtin/service', TemplateVariables: { Name: 'db' } }];
    const created = await client.http.put(`/v1/acl/token?token=${ROOT}`, { TemplatedPolicies });
    const { SecretID } = JSON.parse(created) as { SecretID: string };
    expect(await client.http.put(`/v1/agent/service/register?token=${SecretID}`, { Name: 'db' })).toBe('');
  });

  test.each(['token', 'policy', 'role', 'binding-rule', 'auth-method'])('cannot delete a missing %s', async (kind) => {
    expect((await request(`/v1/acl/${kind}/${MISSING}`, 'DELETE')).status).toBe(404);
  });
});
