import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Child, eventually, ProcessCluster, textOf, TOKENS, TRIBUNE } from '@tribune/testkit';

const ROOT = TOKENS.operator;
const KEYS = 6_400;

const send = (agent, line, body, token = ROOT) => {
  const [method, path] = line.split(' ');
  const text = typeof body === 'object' ? JSON.stringify(body) : body;
  const headers = { 'X-Consul-Token': token };
  return method === 'GET'
    ? agent.http.read(`/v1/${path}`, headers)
    : agent.http.send(method, `/v1/${path}`, text, headers);
};

async function ok(...request) {
  const text = textOf(request[1], await send(...request));
  return text && JSON.parse(text);
}

/** Three servers with ACLs, TLS and encrypted gossip, and a client agent in the partition `shop`. */
describe('a cluster with tenants', () => {
  const folder = mkdtempSync(join(tmpdir(), 'tribune-tenants-'));
  const tribune = (line, agent, token = ROOT) =>
    promisify(execFile)(process.execPath, [TRIBUNE, ...line.split(' ')], {
      cwd: folder,
      env: { ...process.env, CONSUL_HTTP_TOKEN: token, CONSUL_HTTP_ADDR: agent && `127.0.0.1:${agent.ports.http}` },
    });
  let cluster;
  let client;
  let server;
  const health = async (node) =>
    (await ok(server, `GET health/node/${node}?partition=shop`)).map(({ Status }) => Status).join();

  beforeAll(async () => {
    // A separate catalog-api reports a version without tenants just after a restart without a leader.
    cluster = await ProcessCluster.start({
      layout: 'combined',
      clientAgents: 0,
      hasTenants: false,
      tokens: { dns: undefined },
    });
    [server] = cluster.servers;
    await ok(server, 'PUT kv/old', 'before');
    await tribune('snapshot save plain.snap', server);
    await ok(server, 'PUT operator/tenancy', { Enabled: true });
    await ok(server, 'PUT partition/shop', {});
    await ok(server, 'PUT namespace/a?partition=shop', {});
    await ok(server, 'PUT acl/policy?partition=shop', {
      Name: 'exec',
      Rules: 'key_prefix "_rexec" { policy = "write" }',
    });
    const identity = { NodeIdentities: [{ NodeName: 'c', Datacenter: 'dc1' }], Policies: [{ Name: 'exec' }] };
    const { SecretID: agent } = await ok(server, 'PUT acl/token?partition=shop', identity);
    client = await cluster.addClientAgent({
      node_name: 'c',
      partition: 'shop',
      disable_remote_exec: false,
      acl: { enabled: true, default_policy: 'deny', tokens: { agent, config_file_service_registration: ROOT } },
      service: { name: 'web', namespace: 'a', port: 80 },
    });
  });
  beforeEach(async () => {
    await cluster.revive();
    // Sessions need the node.
    await eventually('the node is alive', async () => (await health('c')) === 'passing');
  });
  afterAll(async () => {
    await cluster?.dispose();
    rmSync(folder, { recursive: true, force: true });
  });

  it('a client agent becomes a node of its partition', async () => {
    expect(await health('c')).toBe('passing');
    await eventually(
      'its service is registered',
      async () => (await ok(client, 'GET catalog/service/web?partition=shop&ns=a')).length === 1,
    );
    const names = async (line) =>
      (await ok(server, line)).map(({ Node, Name }) => Node ?? Name).sort((a, b) => a.localeCompare(b));
    await eventually('this server has heard of it', async () =>
      (await names('GET agent/members?partition=shop')).includes('c'),
    );
    expect(await names('GET catalog/nodes')).not.toContain('c');
    expect(await names('GET agent/members')).toEqual(['s0', 's1', 's2']);
    expect((await ok(client, 'GET agent/self')).Config).toMatchObject({ Partition: 'shop', NodeName: 'c' });
  });

  it('locks are held with the tokens of all tenants, at the agents of all partitions', async () => {
    const management = { Policies: [{ Name: 'namespace-management' }] };
    const { SecretID: team } = await ok(server, 'PUT acl/token?partition=shop&ns=a', management);
    for (const [line, agent, token] of [
      ['lock job', client, team],
      ['lock -n=2 jobs', server, team],
      ['lock job', client, ROOT],
    ])
      expect((await tribune(`${line} echo held`, agent, token)).stdout).toBe('held\n');
  });

  it('exec reaches the agents of the partition, also with the token of a namespace whose defaults allow it', async () => {
    await ok(server, 'PUT namespace/ops', { ACLs: { PolicyDefaults: [{ Name: 'global-management' }] } });
    const { SecretID: team } = await ok(server, 'PUT acl/token?ns=ops', {});
    const environment = { CONSUL_HTTP_TOKEN: team, CONSUL_HTTP_ADDR: `127.0.0.1:${client.ports.http}` };
    // The command would wait for further agents, and a short wait could end before this one has answered.
    const exec = new Child('exec', [TRIBUNE, 'exec', '-wait=10m', '-node=^c$', 'echo here'], environment);
    await exec.prints(/c: here[^]*c: finished with exit code 0/).finally(() => exec.stop('SIGINT'));
  });

  it('a deletion outlasts its leader, and is undone', async () => {
    await ok(client, 'PUT namespace/big', { Quota: { Keys: KEYS } });
    for (let first = 0; first < KEYS; first += 64) {
      const operations = Array.from({ length: 64 }, (_, at) => ({
        KV: { Verb: 'set', Key: `k${first + at}`, Namespace: 'big' },
      }));
      await ok(server, 'PUT txn', operations);
    }
    const leader = await cluster.leader();
    [server] = cluster.followersOf(leader);
    const { headers } = await send(leader, 'GET namespace/big');
    const marked = send(leader, `GET namespace/big?index=${headers['x-consul-index']}`);
    send(leader, 'DELETE namespace/big').catch(() => undefined);
    expect((await marked).text).toContain('DeletedAt');
    await leader.kill();
    await eventually('the end of the deletion', async () => (await send(client, 'GET namespace/big')).status === 404);
    leader.start();
    expect((await ok(client, 'PUT namespace-restore/big')).Restored.Keys).toBe(KEYS);
    const refused = await send(client, 'PUT kv/more?ns=big', 'x');
    expect(refused.text).toContain(`uses ${KEYS} of ${KEYS} keys`);
    await cluster.ready();
  });

  it('snapshots are restored across the switch', async () => {
    await ok(server, 'PUT namespace/kept', {});
    await ok(server, 'PUT kv/one?ns=kept', 'x');
    const keysByNamespace = async () =>
      Object.fromEntries((await ok(server, 'GET namespace-usage')).map(({ Name, Usage }) => [Name, Usage.Keys]));
    const before = await keysByNamespace();
    expect(before.kept).toBe(1);
    await tribune('snapshot save tenants.snap', server);
    await tribune('snapshot restore -acls plain.snap', server);
    await eventually('tenants are off', async () => (await send(server, 'GET namespaces')).status === 404);
    expect(await ok(server, 'GET kv/old')).toEqual([expect.not.objectContaining({ Namespace: 'default' })]);
    expect(await ok(server, 'GET catalog/services')).not.toHaveProperty('web');
    await tribune('snapshot restore -acls tenants.snap', server);
    await eventually('tenants are on', async () => (await send(server, 'GET namespaces')).status === 200);
    expect(await keysByNamespace()).toEqual(before);
  });

  it('an agent that restarts without a leader still knows that there are tenants', async () => {
    await Promise.all(cluster.servers.map((one) => one.kill()));
    server.start();
    const answer = await eventually('an answer', () =>
      server.http.send('GET', '/v1/agent/version', undefined, { 'X-Consul-Token': ROOT }),
    );
    expect(answer.text).toContain('+ent');
  });
});
