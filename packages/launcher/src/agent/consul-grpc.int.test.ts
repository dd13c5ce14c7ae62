import { callUnary, openClient } from '@tribune/protocol';
import { ConsulClient, grpcBridge, Metadata } from '@tribune/consul-rpc/testing';
import { eventually } from '@tribune/testkit';
import { ComposedAgent } from '../testing/composed-agent';

const ROOT = '11111111-2222-3333-4444-555555555555';

/** The metadata has the names that Consul 1.22.7 sends. `test:clients -- consul-sidecars` checks them with a real agent. */
describe('an agent of Consul, with ACLs', () => {
  let server: ComposedAgent;
  let port: number;
  let bridge: Awaited<ReturnType<typeof grpcBridge>>;
  let peerings: any;
  const call = (method: string, request: object, sent: Record<string, string>): Promise<any> => {
    const metadata = new Metadata();
    for (const [name, value] of Object.entries(sent)) metadata.set(name, value);
    return callUnary(peerings, method, request, 30_000, metadata);
  };

  beforeAll(async () => {
    const tokens = `tokens { initial_management = "${ROOT}" }`;
    server = new ComposedAgent(`acl { enabled = true, default_policy = "deny", ${tokens} }`, '-dev', '-node=s1');
    await server.agent.start();
    const [member] = await eventually(async () => {
      const members = await server.read<any[]>(`/v1/agent/members?token=${ROOT}`).catch(() => []);
      return Array.isArray(members) && members.length > 0 && members;
    });
    port = Number(member.Tags.port);
    bridge = await grpcBridge(port);
    const { address } = bridge;
    peerings = openClient('hashicorp.consul.internal.peering.PeeringService', { security: 'plain', address });
  });
  afterAll(async () => {
    peerings.close();
    bridge.close();
    await server.stop();
  });

  it('has the permissions of its token in gRPC calls', async () => {
    await expect(call('peeringList', {}, {})).rejects.toThrow('lacks permission');
    expect(await call('peeringList', {}, { 'x-consul-token': ROOT })).toMatchObject({ Peerings: [] });
  });

  it.each(['peeringList', 'trustBundleListByService'])('waits in a blocking %s', async (method) => {
    const blocking = { 'x-consul-token': ROOT, 'min-query-index': '1000000', 'max-query-time': '300ms' };
    const startedMs = performance.now();
    await call(method, { ServiceName: 'web' }, { ...blocking, 'allow-stale': 'true' });
    expect(performance.now() - startedMs).toBeGreaterThan(280);
  });

  it('gets the variables of templated policies', async () => {
    const agent = await ConsulClient.connect(port);
    const TemplatedPolicies = [{ TemplateName: 'builtin/service', TemplateVariables: { Name: 'db' } }];
    const answer = await agent.call('ACL.TokenSet', { Token: ROOT, Create: true, ACLToken: { TemplatedPolicies } });
    agent.close();
    expect(answer).toMatchObject({ error: '', body: { TemplatedPolicies } });
  });

  it.each(['Token', 'Policy', 'Role', 'BindingRule', 'AuthMethod'])('cannot delete a missing %s', async (kind) => {
    const agent = await ConsulClient.connect(port);
    const id = { [kind === 'AuthMethod' ? 'AuthMethodName' : `${kind}ID`]: '99999999-2222-3333-4444-555555555555' };
    const { error } = await agent.call(`ACL.${kind}Delete`, { Token: ROOT, ...id });
    agent.close();
    expect(error).toMatch(/does not exist: ACL not found$/);
  });
});
