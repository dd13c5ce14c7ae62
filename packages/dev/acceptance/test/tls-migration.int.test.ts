import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type AgentProcess, OPERATOR_BY_DEFAULT, ProcessCluster, TRIBUNE } from '@tribune/testkit';

/** The rounds of "Enable TLS in a running cluster" in docs/guides/tls.md. */
const ROUNDS = [
  {},
  { verify_outgoing: true, verify_server_hostname: true },
  { verify_outgoing: true, verify_server_hostname: true, verify_incoming: true },
];

it('TLS is switched on in a running cluster by three restarts of each server', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'tribune-tls-'));
  for (const line of ['tls ca create', 'tls cert create -server'])
    execFileSync(process.execPath, [TRIBUNE, ...line.split(' ')], { cwd: folder });
  const files = {
    ca_file: join(folder, 'consul-agent-ca.pem'),
    cert_file: join(folder, 'dc1-server-consul-0.pem'),
    key_file: join(folder, 'dc1-server-consul-0-key.pem'),
  };
  const cluster = await ProcessCluster.start({ ...OPERATOR_BY_DEFAULT, clientAgents: 0, hasTls: false });
  const restart = async (server: AgentProcess, internal_rpc: object): Promise<void> => {
    const path = join(server.folder, 'agent.json');
    const configuration = JSON.parse(readFileSync(path, 'utf8')) as object;
    writeFileSync(path, JSON.stringify({ ...configuration, tls: { defaults: files, internal_rpc } }));
    await server.process.stop('SIGTERM');
    server.start();
    await cluster.ready();
  };
  try {
    for (const [round, checks] of ROUNDS.entries()) {
      for (const server of cluster.servers) {
        await restart(server, checks);
        for (const { http, name } of cluster.servers) await http.put(`/v1/kv/${name}`, String(round));
      }
    }
    expect(await cluster.servers[0]!.http.json('/v1/status/peers')).toHaveLength(3);
  } finally {
    await cluster.dispose();
    rmSync(folder, { recursive: true });
  }
});
