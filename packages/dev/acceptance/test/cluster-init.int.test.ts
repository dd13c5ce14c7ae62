// The tests run in this order, on one cluster.
import { existsSync, mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { get } from 'node:https';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { createServer } from 'node:tls';
import { newClusterCa } from '@tribune/authority/cluster';
import { askToJoin } from '@tribune/enrolment/join';
import { parseInvitation, printInvitation } from '../../../lib/acl/src';
import { systemClock, systemRandom } from '@tribune/platform';
import { eventually } from '@tribune/testkit';
import { InvitedMachine, invitationsIn } from '../src/invited-machine';

const CLAIM = 'c'.repeat(32);
const machines = [];
let first, second, third, web, token, manager, forSecond, forThird, forClients;

async function machine(name, role) {
  machines.push(await InvitedMachine.create(name, role));
  return machines.at(-1);
}

const ask = (text, node, claim = CLAIM) => {
  const invitation = parseInvitation(text);
  return askToJoin(invitation, invitation.servers[0], { node, claim, tokenHash: '' });
};

beforeAll(async () => {
  [first, second, third] = await Promise.all([1, 2, 3].map((n) => machine(`server-${n}`, 'server')));
  web = await machine('web-1', 'client');
  const { stdout, stderr } = first.cluster('init');
  expect(stderr).toBe('');
  [forSecond, forThird, forClients] = invitationsIn(stdout);
  token = first.read('management.token').trim();
  manager = { 'X-Consul-Token': token };
  first.start();
});
afterAll(() => Promise.all(machines.map(({ agent }) => agent.dispose())));

test('a join that was interrupted after the servers had admitted it is repeated, and only by that machine', async () => {
  const obstacle = join(second.configDir, 'cluster.hcl.tmp');
  mkdirSync(obstacle);
  expect(second.cluster('join', forSecond).stderr).toContain('cluster.hcl.tmp');
  expect(await ask(forSecond, 'server-2')).toEqual({
    kind: 'refused',
    reason: expect.stringContaining('already used by server-2'),
  });
  rmSync(obstacle, { recursive: true });
  expect(second.cluster('join', `\uFEFF ${forSecond}\r\n`).stdout).toContain('server-2 is a server of dc1');
  expect(readdirSync(second.configDir).sort()).toEqual(['cluster.hcl', 'local.json']);
  second.start();
});

test('two servers and a client agent join, and DNS finds a service', async () => {
  expect(third.cluster('join', '', forThird).stderr).toContain('Warning');
  third.start();
  writeFileSync(join(web.agent.folder, 'invitation'), forClients);
  expect(web.cluster('join', '', '@invitation').status).toBe(0);
  await web.start().accepts(token);
  await web.agent.http.send('PUT', '/v1/agent/service/register', '{"Name":"web","Port":8080}', manager);
  await eventually('the service', () => third.agent.dns.resolve4('web.service.consul'));
  await first.agent.http.until('/v1/operator/raft/configuration', ({ Servers }) => Servers.length === 3, manager);
});

test('nothing is open, and no file of an agent keeps the management token', async () => {
  expect((await web.agent.http.send('PUT', '/v1/kv/color', 'blue')).status).toBe(403);
  expect((await second.agent.http.send('PUT', '/v1/acl/bootstrap')).status).toBe(403);
  expect(existsSync(join(first.agent.dataFolder, 'founding.json'))).toBe(false);
  expect(first.read('config/cluster.hcl')).not.toMatch(new RegExp(`${token}|bootstrap`));
  for (const file of ['management.token', 'config/cluster.hcl'])
    expect(statSync(join(first.agent.folder, file)).mode & 0o777).toBe(0o600);
  const options = {
    port: web.httpsPort,
    host: '127.0.0.1',
    ca: first.read('data/ca.pem'),
    servername: 'client.dc1.consul',
  };
  const response = await new Promise((resolve, reject) =>
    get({ ...options, path: '/readyz' }, resolve).on('error', reject),
  );
  expect(response.resume().statusCode).toBe(200);
});

test('Prometheus is told of the agents, and of no external node', async () => {
  await first.agent.http.send('PUT', '/v1/catalog/register', '{"Node":"db","Address":"127.0.0.9"}', manager);
  const all = await web.agent.http.until('/v1/catalog/prometheus/agents', ({ length }) => length >= 4, manager);
  expect(all.map(({ labels }) => labels.__meta_consul_node)).toEqual(['server-1', 'server-2', 'server-3', 'web-1']);
  expect(all[3].targets).toEqual(['127.0.0.1:8501']);
  expect(await web.agent.http.json('/v1/catalog/prometheus/agents')).toEqual([]);
});

test('neither command changes a machine that belongs to a cluster', () => {
  const before = web.read('config/cluster.hcl');
  expect(web.cluster('init')).toMatchObject({ status: 1, stderr: expect.stringContaining('already belongs') });
  expect(web.cluster('join', forClients)).toMatchObject({ status: 0, stdout: expect.stringContaining('already') });
  expect(web.read('config/cluster.hcl')).toBe(before);
});

test("a client's invitation yields neither a server nor the name of a node", async () => {
  const { welcome } = await ask(forClients.replace('_client_', '_server_'), 'web-2');
  expect(welcome.role).toBe('client');
  expect(JSON.stringify(welcome)).not.toContain('PRIVATE KEY');
  for (const node of ['web-1', 'server-1', 'web-2', 'db'])
    expect((await ask(forClients, node, 'd'.repeat(32))).reason).toContain(`the node name ${node} is taken`);
});

test('of machines that ask different servers for one name at once, one gets it', async () => {
  const invitation = parseInvitation(forClients);
  const asking = [first, second, third].map(({ agent }, n) =>
    askToJoin(invitation, `127.0.0.1:${agent.ports.server}`, {
      node: 'web-3',
      claim: `${n}`.repeat(32),
      tokenHash: '',
    }),
  );
  expect((await Promise.all(asking)).map(({ kind }) => kind).sort()).toEqual(['refused', 'refused', 'welcome']);
});

test('a server of another CA gets no secret, even if it shows the pinned certificate', async () => {
  const { certificate, privateKey: key } = await newClusterCa('', { clock: systemClock, random: systemRandom });
  for (const cert of [certificate, certificate + first.read('data/ca.pem')]) {
    let received = 0;
    const other = createServer({ cert, key, ALPNProtocols: ['h2'] }, (socket) =>
      socket.on('data', ({ length }) => (received += length)).on('error', () => undefined),
    );
    await new Promise((resolve) => other.listen(0, '127.0.0.1', resolve));
    const text = printInvitation({ ...parseInvitation(forClients), servers: [`127.0.0.1:${other.address().port}`] });
    expect((await ask(text, 'web-4')).kind).toBe('foreign');
    await new Promise((resolve) => other.close(resolve));
    expect(received).toBe(0);
  }
});

test('invitations are created, listed and revoked, and the audit log shows their use', async () => {
  expect((await web.agent.http.send('PUT', '/v1/acl/invitation', '{"Role":"client"}')).status).toBe(403);
  const { stdout: text, stderr } = web.tribune(['cluster', 'invite', 'create', '-ttl=10m'], token);
  const [, id] = /Invitation (\w+)/.exec(stderr);
  expect(parseInvitation(text).servers).toHaveLength(3);
  const invitation = { ...parseInvitation(text), servers: parseInvitation(forClients).servers };
  expect((await ask(printInvitation(invitation), 'web-5')).kind).toBe('welcome');
  expect(web.tribune(['cluster', 'invite', 'list'], token).stdout).toMatch(
    new RegExp(`^${id} +client .* 1 +web-5$`, 'm'),
  );
  expect(web.tribune(['cluster', 'invite', 'revoke', id], token).status).toBe(0);
  expect((await ask(printInvitation(invitation), 'web-5')).reason).toContain('revoked');
  const uses = new RegExp(`"invitation":"${id}","node":"web-5"}.*"OK".*"invitation":"${id}".*"PERMISSION_DENIED"`, 's');
  await eventually('the audit log', () => uses.test(first.read('data/audit.json')));
  expect(first.read('data/audit.json') + first.agent.process.output).not.toContain(invitation.secret);
});

test('a rebuild from a snapshot has the keys and none of the former invitations, and logs no error', async () => {
  await first.agent.http.send('PUT', '/v1/kv/color', 'blue', manager);
  expect(first.tribune(['snapshot', 'save', 'backup.snap'], token).status).toBe(0);
  const rebuilt = await machine('server-1', 'server');
  expect(rebuilt.cluster('init', '', `-snapshot=${join(first.agent.folder, 'backup.snap')}`).status).toBe(0);
  const agent = rebuilt.start();
  await eventually('the founding', () => agent.process.output.includes('the datacenter is founded'));
  expect((await agent.http.send('GET', '/v1/kv/color', undefined, manager)).status).toBe(200);
  const former = { ...parseInvitation(forClients), servers: [`127.0.0.1:${agent.ports.server}`] };
  expect((await ask(printInvitation(former), 'web-6')).reason).toContain('unknown');
  expect(agent.process.output).not.toContain('[ERROR]');
});

test('a machine that asks again and again is not taken for one that refuses the certificate', async () => {
  for (let count = 0; count < 4; count++) {
    await ask(forClients, 'web-1', 'd'.repeat(32));
    // The server counts the handshakes of one second as one attempt.
    await sleep(1_100);
  }
  expect(first.agent.process.output).not.toContain('ended the handshake');
});

test('after a forced rotation, a client agent asks the present servers for its certificate', async () => {
  await web.agent.kill();
  const gone = web.read('config/cluster.hcl').replace(/^(retry_join +=).*/m, '$1 ["127.0.0.2:1"]');
  writeFileSync(join(web.configDir, 'cluster.hcl'), gone);
  expect(first.tribune(['cluster', 'ca', 'rotate', '-force'], token).status).toBe(0);
  const { stdout: invitation } = first.tribune(['cluster', 'invite', 'create'], token);
  expect(web.cluster('join', invitation).stdout).toContain("has the cluster's new CA");
  expect(web.read('config/cluster.hcl')).toMatch(/^retry_join += \[("127\.0\.0\.1:\d+", ){3}"127\.0\.0\.2:1"\]$/m);
  await web.start().accepts(token);
});
