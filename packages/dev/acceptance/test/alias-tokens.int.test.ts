import { randomUUID } from 'node:crypto';
import { eventually, ProcessCluster, textOf, TOKENS } from '@tribune/testkit';

const ROOT = TOKENS.operator;
const OWN = 'service_prefix "alias" { policy = "write" }';
const READER = `${OWN} node "far" { policy = "read" } service "db" { policy = "read" }`;

let cluster;

async function ask(agent, method, path, body, token = ROOT) {
  const headers = { 'X-Consul-Token': token };
  const text = textOf(path, await agent.http.send(method, `/v1${path}`, JSON.stringify(body), headers));
  return text && JSON.parse(text);
}

const manage = (...request) => ask(cluster.servers[0], ...request);

async function newToken(Rules) {
  const { ID } = await manage('PUT', '/acl/policy', { Name: randomUUID(), Rules });
  return manage('PUT', '/acl/token', { Policies: [{ ID }] });
}

const setTarget = (Status, Output) =>
  manage('PUT', '/catalog/register', {
    ...{ Node: 'far', Address: '127.0.0.9', Service: { Service: 'db' } },
    Check: { Name: 'db', ServiceID: 'db', Status, Output },
  });

/** Returns a function that waits for an output of the alias, and resolves with its status. */
async function alias(agent, { SecretID }) {
  const Name = `alias-${randomUUID()}`;
  await ask(
    agent,
    'PUT',
    '/agent/service/register',
    { Name, Check: { AliasNode: 'far', AliasService: 'db' } },
    SecretID,
  );
  return (output) =>
    eventually(`the output ${output}`, async () => {
      const { Status, Output } = (await ask(agent, 'GET', '/agent/checks'))[`service:${Name}`];
      return Output.includes(output) && Status;
    });
}

beforeAll(async () => {
  cluster = await ProcessCluster.start({ servers: 1, clientAgents: 1 });
  const NodeIdentities = [{ NodeName: 'c0', Datacenter: 'dc1' }];
  const { SecretID } = await manage('PUT', '/acl/token', { NodeIdentities });
  await ask(cluster.clientAgents[0], 'PUT', '/agent/token/agent', { Token: SecretID });
});
afterAll(() => cluster.dispose());

describe.each(['clientAgents', 'servers'])('an alias of another node on one of the %s', (role) => {
  beforeEach(() => setTarget('warning', 'secret'));

  test('follows its target with its own token, across a restart of the server, until that token is deleted', async () => {
    const token = await newToken(READER);
    const statusWith = await alias(cluster[role][0], token);
    expect(await statusWith('secret')).toBe('warning');
    await cluster.servers[0].kill();
    await cluster.servers[0].start().ready();
    await setTarget('passing', '');
    expect(await statusWith('All checks passing')).toBe('passing');
    await manage('DELETE', `/acl/token/${token.AccessorID}`);
    expect(await statusWith('ACL not found')).toBe('critical');
  });

  test('does not show what another token has read there, until its own token may read it', async () => {
    await ask(cluster[role][0], 'GET', '/health/node/far');
    const token = await newToken(OWN);
    const statusWith = await alias(cluster[role][0], token);
    expect(await statusWith('could not be found')).toBe('critical');
    await manage('PUT', `/acl/policy/${token.Policies[0].ID}`, { Name: randomUUID(), Rules: READER });
    expect(await statusWith('secret')).toBe('warning');
  });
});
