import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { connect, type DetailedPeerCertificate, type TLSSocket } from 'node:tls';
import { AgentProcess, eventually, ProcessCluster, TRIBUNE, UNSECURED } from '@tribune/testkit';

/** Each command of a rotation takes long enough to meet requests at this pace. */
const PAUSE_MS = 50;

const newKey = (): string => randomBytes(32).toString('base64');

/** Three servers and a client agent, with certificates made by the commands of the documentation. */
describe('a cluster with TLS and encrypted gossip', () => {
  let folder: string;
  let cluster: ProcessCluster;
  let client: AgentProcess;
  let gossipKey = newKey();

  /** The load goes on meanwhile. */
  const tribune = async (line: string): Promise<void> =>
    void (await promisify(execFile)(process.execPath, [TRIBUNE, ...line.split(' ')], { cwd: folder }));
  const file = (name: string): string => join(folder, name);
  /** The certificate that all servers use in this test. */
  const newServerCertificate = async (): Promise<void> => {
    await tribune('tls cert create -server');
    renameSync(file('dc1-server-consul-0-key.pem'), file('server-key.pem'));
    renameSync(file('dc1-server-consul-0.pem'), file('server.pem'));
  };

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'tribune-tls-'));
    await tribune('tls ca create');
    await newServerCertificate();
    const ca_file = file('consul-agent-ca.pem');
    const files = { ca_file, cert_file: file('server.pem'), key_file: file('server-key.pem') };
    const internal_rpc = { verify_incoming: true, verify_server_hostname: true };
    const settings = {
      encrypt: gossipKey,
      // An election on a busy machine would fail requests.
      performance: { raft_multiplier: 5 },
      auto_encrypt: { allow_tls: true },
      tls: { defaults: { ...files, verify_outgoing: true }, internal_rpc },
    };
    cluster = await ProcessCluster.start({ ...UNSECURED, clientAgents: 0, settings });
    client = await cluster.addClientAgent({
      node_name: 'c',
      auto_encrypt: { tls: true },
      tls: { defaults: { ca_file, verify_outgoing: true } },
    });
    await client.start().ready();
  });
  // A change of the keyring needs an answer from each member that counts as alive.
  beforeEach(async () => {
    for (const { name, http } of cluster.servers)
      await eventually(`${name} knows exactly the four agents`, async () => {
        const members = await http.json<{ Status: number }[]>('/v1/agent/members');
        return members.filter(({ Status }) => Status === 1).length === 4;
      });
  });
  afterAll(async () => {
    await cluster?.dispose();
    rmSync(folder, { recursive: true, force: true });
  });

  it('certificates and gossip keys are replaced under load without a failed request', async () => {
    const failures: string[] = [];
    let isDone = false;
    const load = [client, ...cluster.servers].map(async ({ http, name }) => {
      let requests = 0;
      for (; !isDone; requests++) {
        const written = await http.send('PUT', `/v1/kv/load/${name}`, String(requests));
        const read = await http.send('GET', `/v1/kv/load/${name}?raw`);
        if (written.status !== 200 || read.text !== String(requests)) failures.push(`${written.text} ${read.text}`);
        await sleep(PAUSE_MS);
      }
      return requests;
    });
    try {
      for (let round = 0; round < 3; round++) {
        await newServerCertificate();
        for (const server of cluster.servers)
          expect((await server.http.send('PUT', '/v1/agent/reload')).status).toBe(200);
        const next = newKey();
        for (const flag of [`-install=${next}`, `-use=${next}`, `-remove=${gossipKey}`])
          await tribune(`keyring ${flag} -http-addr=127.0.0.1:${cluster.servers[round]!.ports.http}`);
        gossipKey = next;
      }
    } finally {
      isDone = true;
    }
    for (const requests of await Promise.all(load)) expect(requests).toBeGreaterThan(0);
    expect(failures).toEqual([]);
    const serial = await servedSerial(cluster.servers[0]!.ports.server);
    expect(serial).toBe(await serialOf(file('server.pem')));
  });

  it('a certificate that does not belong to its key is reported, and the old one stays', async () => {
    const [server] = cluster.servers as [AgentProcess];
    const before = await servedSerial(server.ports.server);
    await tribune('tls cert create -server');
    renameSync(file('dc1-server-consul-0.pem'), file('server.pem'));
    const { status, text } = await server.http.send('PUT', '/v1/agent/reload');
    expect([status, text]).toEqual([
      500,
      expect.stringMatching(/the private key .* does not belong to the certificate/),
    ]);
    expect(await servedSerial(server.ports.server)).toBe(before);
    renameSync(file('dc1-server-consul-0-key.pem'), file('server-key.pem'));
  });

  it("a client's certificate does not make a server", async () => {
    await tribune('tls cert create -client');
    const ports = await AgentProcess.choosePorts();
    const files = {
      ca_file: file('consul-agent-ca.pem'),
      cert_file: file('dc1-client-consul-0.pem'),
      key_file: file('dc1-client-consul-0-key.pem'),
    };
    const intruder = await AgentProcess.create(
      'intruder',
      {
        server: true,
        encrypt: gossipKey,
        performance: { rpc_hold_timeout: '1s' },
        retry_join: cluster.servers.map((server) => `127.0.0.1:${server.ports.serf_lan}`),
        ports: { ...ports, grpc: -1, grpc_tls: -1 },
        tls: { defaults: { ...files, verify_outgoing: true }, internal_rpc: { verify_incoming: true } },
      },
      ports,
    );
    try {
      intruder.start();
      await eventually('the intruder is a member', async () => {
        const members = await client.http.json<{ Name: string }[]>('/v1/agent/members');
        return members.some(({ Name }) => Name === 'intruder');
      });
      // The leader would add a server within a second.
      await sleep(3_000);
      const [server] = cluster.servers as [AgentProcess];
      expect(await server.http.json('/v1/status/peers')).toHaveLength(3);
      expect((await intruder.http.send('GET', '/v1/kv/load/c')).status).toBe(500);
    } finally {
      await intruder.dispose();
    }
  });
});

async function serialOf(path: string): Promise<string> {
  const { X509Certificate } = await import('node:crypto');
  return new X509Certificate(readFileSync(path)).serialNumber;
}

/** Of the certificate that a port presents. */
function servedSerial(port: number): Promise<string> {
  return new Promise((resolve, reject) => {
    const socket: TLSSocket = connect(
      { port, host: '127.0.0.1', rejectUnauthorized: false, ALPNProtocols: ['h2'] },
      () => {
        const { serialNumber } = socket.getPeerCertificate() as DetailedPeerCertificate;
        socket.destroy();
        resolve(serialNumber);
      },
    );
    socket.on('error', reject);
  });
}
