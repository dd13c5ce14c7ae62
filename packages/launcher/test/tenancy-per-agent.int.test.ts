import { eventually } from '@tribune/testkit';
import { ComposedAgent } from '../src/testing/composed-agent';

const ROOT = '5e2f1c1e-7a53-4f0b-8c55-0d2f6f6f1a01';
const ACL = `acl { enabled = true tokens { initial_management = "${ROOT}" default = "${ROOT}" } }`;
const TENANT_MEMBER = /"(Namespace|Partition)": ?"default"/;

let plain: ComposedAgent;
let withTenants: ComposedAgent;

async function send(to: ComposedAgent, line: string, body?: object): Promise<{ status: number; text: string }> {
  const [method, path] = line.split(' ');
  const url = `http://127.0.0.1:${to.agent.listening().http}/v1/${path}`;
  const response = await fetch(url, { method: method!, ...(body && { body: JSON.stringify(body) }) });
  return { status: response.status, text: await response.text() };
}

async function started(hcl: string): Promise<ComposedAgent> {
  const agent = new ComposedAgent(`${ACL}\n${hcl}`, '-dev', '-node=n1');
  await agent.agent.start();
  await eventually('the first token', async () => (await send(agent, 'GET acl/token/self')).status === 200);
  await eventually('the node', async () => (await send(agent, 'GET health/node/n1')).text.includes('passing'));
  const writes = {
    'PUT kv/color': {},
    'PUT agent/service/register': { Name: 'web' },
    'PUT catalog/register': { Node: 'n2', Address: '10.0.0.2', Service: { Service: 'db' } },
    'PUT session/create': {},
    'PUT config': { Kind: 'service-defaults', Name: 'db' },
    'POST query': { Name: 'db', Service: { Service: 'db' } },
  };
  for (const [line, body] of Object.entries(writes)) expect((await send(agent, line, body)).status).toBe(200);
  return agent;
}

beforeAll(async () => {
  [plain, withTenants] = await Promise.all([started(''), started('tenancy { enabled = true }')]);
  await eventually('tenancy', async () => (await send(withTenants, 'GET namespaces')).status === 200);
});
afterAll(() => Promise.all([plain.stop(), withTenants.stop()]));

test.each([
  'kv/color',
  'kv/?recurse',
  'catalog/nodes',
  'catalog/service/db',
  'health/service/db',
  'agent/services',
  'session/list',
  'config/service-defaults',
  'query',
  'acl/tokens',
  'acl/policies',
  'internal/ui/services',
])('of two agents in one process, only the one with tenancy prints tenants in %s', async (path) => {
  // The later requests are answered from the caches.
  for (let round = 0; round < 3; round++) {
    expect(await send(withTenants, `GET ${path}`)).toEqual({ status: 200, text: expect.stringMatching(TENANT_MEMBER) });
    expect(await send(plain, `GET ${path}`)).toEqual({ status: 200, text: expect.not.stringMatching(TENANT_MEMBER) });
  }
});

test('only the one with tenancy names a tenant in a denial', async () => {
  const denialBy = async (agent: ComposedAgent): Promise<string> => {
    await send(agent, 'PUT acl/policy', { Name: 'nothing', Rules: 'key_prefix "" { policy = "deny" }' });
    const { text } = await send(agent, 'PUT acl/token', { Policies: [{ Name: 'nothing' }] });
    return (await send(agent, `PUT kv/color?token=${(JSON.parse(text) as { SecretID: string }).SecretID}`)).text;
  };
  expect(await denialBy(plain)).toMatch(/ on "color"$/);
  expect(await denialBy(withTenants)).toMatch(/ on "color" in partition "default" in namespace "default"$/);
});

test.each([
  ['PUT agent/service/register', { Name: 'api', Namespace: 'default' }],
  ['PUT catalog/register', { Node: 'n3', Address: '10.0.0.3', Partition: 'default' }],
  ['PUT acl/policy', { Name: 'team', Namespace: 'default' }],
  [`GET health/service/db?filter=${encodeURIComponent('Service.Namespace == default')}`, undefined],
])('only the one with tenancy parses tenants in %s', async (line, body) => {
  expect((await send(withTenants, line, body)).status).toBe(200);
  expect(await send(plain, line, body)).toMatchObject({ text: expect.stringMatching(/unknown field|not valid/) });
});
