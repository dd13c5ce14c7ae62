import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { TestAuthority } from '@tribune/formats/testing';
import { AgentProcess, eventually } from '@tribune/testkit';

const [FIRST, SECOND] = ['11111111-2222-3333-4444-555555555555', '66666666-2222-3333-4444-555555555555'];

let ca: TestAuthority;
let server: AgentProcess;
let client: AgentProcess;
afterAll(async () => {
  await Promise.all([client?.dispose(), server?.dispose()]);
  ca.remove();
});

test('a client agent gets a certificate from a rebuilt server, with the new token in its file', async () => {
  ca = await TestAuthority.create();
  const { caFile: ca_file, certFile: cert_file, keyFile: key_file } = await ca.settings('server.dc1.consul');
  const tokenFile = join(ca.folder, 'token');
  const acl = { enabled: true, default_policy: 'deny' };
  server = await AgentProcess.create('s', {
    ...{ server: true, bootstrap_expect: 1, acl, auto_encrypt: { allow_tls: true } },
    tls: {
      internal_rpc: {
        ca_file,
        cert_file,
        key_file,
        verify_incoming: true,
        verify_server_hostname: true,
        verify_outgoing: true,
      },
    },
  });
  const ports = await AgentProcess.choosePorts();
  const configuration = {
    ...{ retry_join: [`127.0.0.1:${server.ports.serf_lan}`], retry_interval: '1s' },
    ports: { ...ports, server: server.ports.server },
    acl: { ...acl, token_files: { agent: tokenFile, default: tokenFile } },
    auto_encrypt: { tls: true },
    tls: { defaults: { ca_file, verify_outgoing: true } },
  };
  client = await AgentProcess.create('c', configuration, ports);
  const build = (token: string): void => {
    server.start(`-hcl=acl { tokens { initial_management = "${token}" } }`);
    writeFileSync(tokenFile, token);
  };
  const written = async (token: string): Promise<void> => {
    await client.accepts(token);
    // The agent must have read the token from its file, too.
    await eventually('an empty store', async () => (await client.http.send('GET', '/v1/kv/a')).status === 404);
    await client.http.put('/v1/kv/a', '1');
  };
  build(FIRST);
  client.start();
  await written(FIRST);

  await server.kill();
  rmSync(server.dataFolder, { recursive: true });
  build(SECOND);
  await server.ready();
  await server.accepts(SECOND);
  await server.http.put(`/v1/agent/join/127.0.0.1:${ports.serf_lan}?token=${SECOND}`);
  await written(SECOND);
  await client.process.prints(/the server has refused this agent's certificate/);
  await server.process.prints(/the client's certificate is not valid/);
});
