import { readFileSync } from 'node:fs';
import { loadConfig, parseFlags } from '@tribune/config';
import { TestAuthority } from '@tribune/formats/testing';
import { silentLogger, systemClock, systemRandom, TransportSecurity, type IssuedCertificate } from '@tribune/platform';
import { enrolmentService, GrpcServer, type EnrolmentApi } from '@tribune/protocol';
import { issuedCertificate, type IssuedCertificateCollaborators } from './issued-certificate';

let ca: TestAuthority;
let formerCa: TestAuthority;
let server: GrpcServer;
beforeAll(async () => ([ca, formerCa] = [await TestAuthority.create(), await TestAuthority.create()]));
afterEach(() => server.stop());
afterAll(() => [ca, formerCa].forEach((one) => one.remove()));

async function issuedBy(authority: TestAuthority): Promise<IssuedCertificate> {
  const { certFile, keyFile } = await authority.settings('client');
  const [certificate, privateKey] = [readFileSync(certFile, 'utf8'), readFileSync(keyFile, 'utf8')];
  return { certificate, privateKey, authorities: [], verifyServerHostname: true };
}

test.each([
  ['auto_encrypt { tls = true }', []],
  ['auto_config { enabled = true intro_token = "jwt" server_addresses = ["127.0.0.1"] }', ['for jwt']],
])('with %s, an agent whose certificate is refused enrols again', async (hcl, expected) => {
  const certificate = { ...(await issuedBy(ca)), roots: [] };
  const api: EnrolmentApi = {
    sign: () => (expected.length === 0 ? Promise.resolve(certificate) : Promise.reject(new Error('not allowed'))),
    configure: async (intro) => ({ certificate, settings: `for ${intro}` }),
  };
  const settings = { ...(await ca.settings('server.dc1.consul')), verifyIncoming: true };
  const security = new TransportSecurity('internal_rpc', settings);
  server = new GrpcServer({ address: '127.0.0.1:0', security }, silentLogger);
  await server
    .add('tribune.enrolment.v1.Enrolment', enrolmentService(api), { strangers: enrolmentService(api) })
    .start();
  const tls = `tls { defaults { ca_file = "${ca.caFile}" verify_outgoing = true } }`;
  const flags = ['-bind=127.0.0.1', '-retry-join=127.0.0.1', `-server-port=${server.port}`, `-data-dir=${ca.folder}`];
  const config = loadConfig(parseFlags([...flags, '-hcl', hcl, '-hcl', tls]));
  const received: string[] = [];
  let use = (_issued: IssuedCertificate): void => undefined;
  const collaborators: IssuedCertificateCollaborators = {
    ...{ clock: systemClock, random: systemRandom, logger: silentLogger },
    ...{ membership: { members: async () => [] }, token: () => '' },
    received: (one) => received.push(one.settings),
    use: (issued) => use(issued),
  };
  const renewal = issuedCertificate(config, collaborators, await issuedBy(formerCa));
  await renewal.start();
  const renewed = new Promise<IssuedCertificate>((resolve) => (use = resolve));
  renewal.wasRefused();
  expect([(await renewed).certificate, received]).toEqual([certificate.certificate, expected]);
  await renewal.stop();
  if (expected.length > 0) return;
  // The next agent starts with that certificate, without a server.
  await server.stop();
  const next = issuedCertificate(config, collaborators);
  const kept = new Promise<IssuedCertificate>((resolve) => (use = resolve));
  await next.start();
  expect(await kept).toEqual(await renewed);
  await next.stop();
});
