import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { AgentProcess, eventually, TRIBUNE } from '@tribune/testkit';

const ROOT_TOKEN = '11111111-2222-3333-4444-555555555555';
const folder = mkdtempSync(join(tmpdir(), 'auto-join-'));
const file = (name) => join(folder, name);
const agents = [];
afterAll(async () => {
  await Promise.all(agents.map((agent) => agent.dispose()));
  rmSync(folder, { recursive: true });
});

const tribune = (...words) => promisify(execFile)(process.execPath, [TRIBUNE, ...words], { cwd: folder });
const acl = { enabled: true, default_policy: 'deny', tokens: { default: ROOT_TOKEN } };
const trust = { ca_file: file('consul-agent-ca.pem'), verify_outgoing: true };

async function startServer(name, ports) {
  const own = { cert_file: file('dc1-server-consul-0.pem'), key_file: file('dc1-server-consul-0-key.pem') };
  const configuration = {
    server: true,
    bootstrap_expect: 1,
    acl: { ...acl, tokens: { ...acl.tokens, initial_management: ROOT_TOKEN } },
    auto_encrypt: { allow_tls: true },
    tls: { internal_rpc: { ...trust, ...own } },
  };
  const server = await AgentProcess.create(name, configuration, ports);
  agents.push(server);
  writeFileSync(file('addresses'), `127.0.0.1:${ports.serf_lan}\n`);
  return server.start().ready();
}

test('a client agent gets its certificate from a server that it discovers, and finds its successor at another address', async () => {
  await tribune('tls', 'ca', 'create');
  await tribune('tls', 'cert', 'create', '-server');
  const [first, second, own] = await Promise.all([1, 2, 3].map(() => AgentProcess.choosePorts()));
  const query = `exec=/bin/cat ${file('addresses')}`;
  const configuration = {
    retry_join: ['provider=vsphere password=hush', query],
    retry_interval: '1s',
    ports: { ...own, server: first.server },
    acl,
    auto_encrypt: { tls: true },
    tls: { internal_rpc: trust },
  };
  const client = await AgentProcess.create('client', configuration, own);
  agents.push(client);
  await client.start().process.prints(/Cannot discover address.*cat: exit status 1/);

  const server = await startServer('first', first);
  await client.accepts(ROOT_TOKEN);
  await client.http.put('/v1/kv/a', '1');
  expect((await tribune('discover', query)).stdout).toBe(`127.0.0.1:${first.serf_lan}\n`);
  const { text } = await client.http.send('GET', '/v1/agent/self');
  expect(JSON.parse(text).DebugConfig.RetryJoinLAN).toEqual([
    'provider=vsphere password=hidden',
    'exec=/bin/cat hidden',
  ]);

  await server.kill();
  await startServer('second', second);
  await eventually('the new server', async () =>
    (await client.http.send('GET', '/v1/agent/members')).text.includes('"second"'),
  );
  expect(client.process.output).toContain('retry_join: the provider "vsphere" is not supported');
  expect(client.process.output + text).not.toContain('hush');
});
