import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect, type ConnectionOptions } from 'node:tls';
import * as x509 from '@tribune/formats/x509';
import {
  agentAuthority,
  AgentProcess,
  AS_OPERATOR,
  freePorts,
  onPosix,
  ProcessCluster,
  tlsPathsIn,
} from '@tribune/testkit';

/** The reload scenario of the simulator probes all reloadable keys except these, which need OpenSSL. */
const folder = mkdtempSync(join(tmpdir(), 'reload-tls-'));
const [FORMER, PRESENT] = ['former', 'present'].map((name) => tlsPathsIn(join(folder, name)));
const CIPHER = 'TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384';
const MISTAKE = { check: { name: 'typo', service_id: 'unknown', ttl: '1h' } };

beforeAll(async () => {
  for (const name of ['former', 'present']) {
    mkdirSync(join(folder, name));
    const issue = await agentAuthority(x509, join(folder, name), Date.now());
    for (const [path, text] of Object.entries(await issue('dc1'))) writeFileSync(path, text, { mode: 0o600 });
  }
  // The components trust each other throughout, while their certificates change.
  writeFileSync(join(folder, 'both.pem'), [FORMER, PRESENT].map(({ ca_file }) => readFileSync(ca_file)).join('\n'));
  mkdirSync(join(folder, 'authorities'));
  writeFileSync(join(folder, 'authorities/ca.pem'), readFileSync(PRESENT.ca_file));
});
afterAll(() => rmSync(folder, { recursive: true }));

const ofAgents = { ca_file: join(folder, 'both.pem'), verify_outgoing: true, verify_server_hostname: true };
const BEFORE = { defaults: FORMER, internal_rpc: ofAgents };
const narrowed = { verify_incoming: true, tls_cipher_suites: CIPHER, tls_ecdh_curves: 'P-256' };
const AFTER = {
  defaults: { ...PRESENT, ...narrowed },
  internal_rpc: { ...ofAgents, tls_min_version: 'TLSv1_3' },
  grpc: { ca_file: '', ca_path: join(folder, 'authorities') },
};

const holder = ({ cert_file, key_file }: typeof FORMER): ConnectionOptions => ({
  cert: readFileSync(cert_file),
  key: readFileSync(key_file),
});

/** Each of these clients is served before and refused afterwards, or the reverse. */
const clients = (): Record<string, ConnectionOptions> => ({
  'cert_file and key_file': { ...holder(PRESENT), ca: readFileSync(PRESENT.ca_file), rejectUnauthorized: true },
  verify_incoming: {},
  'ca_file or ca_path': holder(FORMER),
  'tls_cipher_suites or tls_min_version': {
    ...holder(PRESENT),
    maxVersion: 'TLSv1.2',
    ciphers: 'ECDHE-ECDSA-AES128-GCM-SHA256',
  },
  tls_ecdh_curves: { ...holder(PRESENT), ecdhCurve: 'X25519' },
  tls_min_version: { ...holder(PRESENT), maxVersion: 'TLSv1.2' },
});

/** The preface of HTTP/2, and an empty SETTINGS frame. */
const PREFACE = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\x04\0\0\0\0\0', 'latin1');

function isServed(port: number, options: ConnectionOptions): Promise<boolean> {
  const target = { host: '127.0.0.1', port, servername: 'server.dc1.consul', ALPNProtocols: ['h2'] };
  const socket = connect({ ...target, rejectUnauthorized: false, ...options }, () => socket.write(PREFACE));
  return new Promise<boolean>((resolve) => {
    socket.on('data', () => resolve(true)).on('close', () => resolve(false));
    socket.on('error', () => undefined);
  }).finally(() => socket.destroy());
}

/** The components trust both authorities, and only they insist on TLS 1.3. */
const IS_UNCHANGED = /^(ca_file or ca_path at server|tls_min_version at (https|grpc_tls))$/;

async function behaviourOf({ ports }: AgentProcess): Promise<Record<string, boolean>> {
  const behaviour: Record<string, boolean> = {};
  for (const listener of ['server', 'https', 'grpc_tls'])
    for (const [keys, options] of Object.entries(clients()))
      behaviour[`${keys} at ${listener}`] = await isServed(ports[listener], options);
  return behaviour;
}

onPosix('workers').test.each(['combined', 'apart'] as const)(
  'with the layout %s, a failed reload changes no handshake, and another acts like a start',
  async (layout) => {
    const [https, grpc_tls] = await freePorts(2);
    const portsOf = async () => ({ ...(await AgentProcess.choosePorts()), https, grpc_tls });
    const settings = { tls: BEFORE, auto_encrypt: {} };
    const cluster = await ProcessCluster.start({ servers: 1, clientAgents: 0, layout, portsOf, settings });
    const [server] = cluster.servers;
    const file = join(server.folder, 'agent.json');
    const given = JSON.parse(readFileSync(file, 'utf8')) as object;
    const reload = async (more: object): Promise<number> => {
      writeFileSync(file, JSON.stringify({ ...given, tls: AFTER, ...more }));
      return (await server.http.send('PUT', '/v1/agent/reload', '', AS_OPERATOR)).status;
    };
    try {
      const former = await behaviourOf(server);
      expect(await reload(MISTAKE)).toBe(500);
      expect(await behaviourOf(server)).toEqual(former);
      expect(await reload({})).toBe(200);
      const reloaded = await behaviourOf(server);
      await server.kill();
      await cluster.revive();
      expect(reloaded).toEqual(await behaviourOf(server));
      const unchanged = Object.keys(former).filter((key) => former[key] === reloaded[key]);
      expect(unchanged).toEqual(Object.keys(former).filter((key) => IS_UNCHANGED.test(key)));
    } finally {
      await cluster.dispose();
    }
  },
);
