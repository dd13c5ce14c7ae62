import { X509Certificate } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  newClusterCa,
  pinOf,
  readClusterCa,
  replaced,
  retired,
  rotated,
  writeClusterCa,
} from '@tribune/authority/cluster';
import { loadConfig, parseFlags } from '@tribune/config';
import { HeldCa } from '@tribune/enrolment/cluster-ca';
import { newPrivateKey, publicKeyOf } from '@tribune/formats/x509';
import { certificatesIn, leadsTo, Metrics, silentLogger, systemRandom as random } from '@tribune/platform';
import { SimClock } from '@tribune/testkit';
import { certificateMetric } from './certificate-metric';
import { AgentSecurity } from './security';

const machine = { hostName: () => 's1', interfaces: () => [] };
let folder, clock, ca, held;

const configOf = (hcl = '', ...flags) =>
  loadConfig(
    parseFlags([`-data-dir=${folder}`, '-bind=10.0.0.1', '-hcl', 'cluster_ca = true', '-hcl', hcl, ...flags]),
    machine,
  );

async function server(hcl = '') {
  const config = configOf(hcl, '-server');
  const security = new AgentSecurity(config, silentLogger, clock);
  held = new HeldCa(config, { clock, random, logger: silentLogger, use: (issued) => security.useIssued(issued) });
  await held.start();
  const renewed = () => new Promise<void>((resolve) => security.followIssued(resolve));
  return { security, renewed };
}

beforeEach(async () => {
  [folder, clock, held] = [mkdtempSync(join(tmpdir(), 'held-ca-')), new SimClock(), undefined];
  writeClusterCa(folder, (ca = await newClusterCa('', { clock, random })));
});
afterEach(async () => {
  await held?.stop();
  rmSync(folder, { recursive: true });
});

test("a client's certificate has none of the names that it asks for", async () => {
  await server();
  const names = { dnsNames: ['server.dc1.consul', 'db.example'], ipAddresses: ['10.0.0.1'] };
  const request = { datacenter: 'dc1', node: 'c1', publicKey: publicKeyOf(newPrivateKey()), ...names };
  const { certificate, authorities, roots } = await held.signClient(request);
  const leaf = new X509Certificate(certificate);
  expect([leaf.ca, authorities, roots]).toEqual([false, [ca.certificate], []]);
  expect(leaf.subjectAltName!.split(', ')).toEqual([
    ...['DNS:client.dc1.consul', 'DNS:localhost', 'IP Address:127.0.0.1', 'IP Address:0:0:0:0:0:0:0:1'],
    `URI:spiffe://${ca.id}.consul/agent/client/dc/dc1/id/c1`,
  ]);
  await expect(held.signClient({ ...request, publicKey: 'x' })).rejects.toThrow('must be a public key in PEM');
});

test('after two rotations, the chain has the key of every trusted CA, and retiring ends the trust', async () => {
  const { security, renewed } = await server();
  const second = await rotated(ca, { clock, random });
  const third = await rotated(second, { clock, random });
  held.adopt(third);
  await renewed();
  const [, ...issuers] = certificatesIn(security.issued!.certificate);
  expect(issuers.map(pinOf)).toEqual([third, second, ca].map(({ certificate }) => pinOf(certificate)));
  held.adopt(retired(third, { clock }));
  await renewed();
  expect(security.internalRpc.authorities).toEqual([third.certificate]);
  expect(readFileSync(join(folder, 'ca.pem'), 'utf8')).toBe(third.certificate);
  expect(leadsTo(security.issued!.certificate, ca.certificate)).toBe(true);
});

test("the CA's expiry is reported until a rotation, and that of a former CA never", async () => {
  const DAY_MS = 86_400_000;
  const earlier = (days: number) => ({ clock: { wallMs: () => clock.wallMs() - days * DAY_MS }, random });
  const old = await rotated(await newClusterCa('', earlier(3_700)), earlier(3_649));
  writeClusterCa(folder, old);
  const { security, renewed } = await server();
  const daysLeft = () =>
    security.certificates.map(({ source, expiryMs }) => [source, Math.round((expiryMs - clock.wallMs()) / DAY_MS)]);
  expect(Object.fromEntries(daysLeft())).toEqual({ cluster_ca: 1, issued: 3 });
  const next = await rotated(old, { clock, random });
  for (const version of [next, retired(next, { clock })]) {
    held.adopt(version);
    await renewed();
    expect(Object.fromEntries(daysLeft())).toEqual({ cluster_ca: 3_650, issued: 3 });
  }
});

test('a process without a certificate has no metric of the CA, which it would keep after a rotation', async () => {
  const sourcesOf = async (security) => {
    const metrics = new Metrics();
    certificateMetric(metrics, security);
    const [{ values }] = await metrics.read(['tribune_launcher_certificate_source_expiry_timestamp_seconds']);
    return values.map(({ labels }) => labels.source);
  };
  expect(await sourcesOf(new AgentSecurity(configOf('', '-server'), silentLogger, clock))).toEqual([]);
  expect(await sourcesOf((await server()).security)).toEqual(['cluster_ca', 'issued']);
});

test('a forced rotation is saved at once, and used when the other servers have had time to learn of it', async () => {
  const { security, renewed } = await server();
  const next = await replaced(ca, { clock, random });
  held.adopt(next);
  expect([readClusterCa(folder), security.internalRpc.authorities]).toEqual([next, [ca.certificate]]);
  await Promise.all([renewed(), clock.advance(5_000)]);
  expect(security.internalRpc.authorities).toEqual([next.certificate]);
});

test("neither a replayed version nor another cluster's CA replaces the copy", async () => {
  const next = await rotated(ca, { clock, random });
  writeClusterCa(folder, next);
  await server();
  held.adopt(ca);
  held.adopt({ ...(await newClusterCa('', { clock, random })), version: next.version + 1 });
  expect([held.latest, readClusterCa(folder)]).toEqual([next, next]);
});

test("the mesh's certificate is only for peered clusters", async () => {
  const { security } = await server('ports { grpc_tls = 8503 https = 8501 }');
  const own = security.issued!;
  const mesh = (await newClusterCa('', { clock, random })).certificate;
  security.useForPeers({ ...own, certificate: mesh, authorities: [mesh] });
  for (const one of [security.internalRpc, security.https, security.grpc])
    expect([one.contextOptions().cert, one.authorities]).toEqual([own.certificate, [ca.certificate]]);
  expect(security.peering!.authorities).toEqual([mesh]);
});

test('a missing or damaged copy is named, without its content', async () => {
  const path = join(folder, 'cluster-ca.json');
  if (process.platform !== 'win32') expect(statSync(path).mode & 0o777).toBe(0o600);
  writeFileSync(path, JSON.stringify(ca).slice(0, -9));
  await expect(server()).rejects.toThrow(
    /cluster-ca.json is damaged; replace it with the same file of another server$/,
  );
  rmSync(path);
  await expect(server()).rejects.toThrow('has no copy');
});

test.each([
  ['tls { defaults { ca_file = "other.pem" } }', 'trust only ca.pem'],
  ['tls { defaults { cert_file = "a.pem" key_file = "b.pem" } }', 'move cert_file'],
  ['tls { internal_rpc { verify_incoming = false } }', 'requires tls.internal_rpc.verify_incoming'],
  ['pieces { run = ["raft-core"] owner = "127.0.0.1:8310" token = "t" }', 'separate programs'],
  ['server = false', 'requires auto_encrypt.tls'],
])('the configuration %s is refused', (hcl, problem) => {
  expect(() => configOf('server = true', '-hcl', hcl)).toThrow(problem);
});
