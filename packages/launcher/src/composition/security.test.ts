import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { TestAuthority } from '@tribune/formats/testing';
import { Metrics, tlsDefaults, type TlsSettings, type TransportSecurity } from '@tribune/platform';
import { RecordingLogger, SimClock } from '@tribune/testkit';
import { certificateMetric } from './certificate-metric';
import { AgentSecurity } from './security';

const DAY_MS = 86_400_000;
const telemetry = { expiryWarnings: { criticalMs: 7 * DAY_MS, warningMs: 30 * DAY_MS } };
const NONE = { https: [], grpcTls: [], telemetry };
const https = [{ host: '127.0.0.1', port: 8501 }];

describe("the agent's transport security", () => {
  let ca: TestAuthority;
  let logger: RecordingLogger;
  beforeAll(async () => {
    ca = await TestAuthority.create();
  });
  beforeEach(() => (logger = new RecordingLogger()));
  afterAll(() => ca.remove());

  const tlsOf = (internalRpc: TlsSettings, web = internalRpc) => ({ internalRpc, https: web, grpc: internalRpc });
  const messages = (): readonly string[] => logger.records.map(({ message }) => message);

  test('is plain text without settings', () => {
    const security = new AgentSecurity({ tls: tlsOf(tlsDefaults), ...NONE }, logger);
    expect([security.internalRpc, security.https, security.grpc]).toEqual(['plain', 'plain', 'plain']);
  });

  test.each([
    [{ refused: 'own' }, true, true],
    [{ refused: 'own' }, false, false],
    [{ refused: 'server' }, true, true],
    [{ refused: 'server', isServerExpired: true }, true, false],
    [{ refused: 'client' }, true, false],
    [{ refused: 'served' }, true, false],
  ] as const)(
    'after %j, with a certificate: %s, it counts as refused: %s',
    async (failure, hasCertificate, isRefused) => {
      const settings = await ca.settings('a');
      const own = hasCertificate ? settings : { ...settings, certFile: '', keyFile: '', verifyIncoming: false };
      const security = new AgentSecurity({ tls: tlsOf(own), ...NONE }, logger, new SimClock());
      (security.internalRpc as TransportSecurity).reportFailure({ ...failure, peer: 'server', reason: '' });
      expect(security.isRefused).toBe(isRefused);
    },
  );

  test('if one protocol cannot be reloaded, none is', async () => {
    const settings = await ca.settings('a', { notAfter: new Date(Date.now() + 100 * DAY_MS) });
    const config = { tls: tlsOf(settings), https, grpcTls: [], telemetry };
    const security = new AgentSecurity(config, logger);
    const before = security.internalRpc === 'plain' ? '' : security.internalRpc.contextOptions().cert;
    await ca.write('a');
    const broken = { ...config, tls: tlsOf(settings, { ...settings, keyFile: '/missing' }) };
    expect(() => security.reload(broken)).toThrow(/tls\.https: key_file: open \/missing/);
    expect(security.internalRpc !== 'plain' && security.internalRpc.contextOptions().cert).toBe(before);
    expect(messages()).toEqual([]);
  });

  describe("a server's certificate", () => {
    const path = (name: string): string => join(ca.folder, name);
    const joined = (name: string, ...files: readonly string[]): string => {
      writeFileSync(path(name), files.map((file) => readFileSync(file, 'utf8')).join('\n'));
      return path(name);
    };
    const serverWith = (settings: TlsSettings) =>
      ({ ...NONE, mode: 'server', tls: tlsOf({ verifyOutgoing: true, ...settings, verifyIncoming: true }) }) as const;
    const cases: Record<string, TlsSettings> = {};
    beforeAll(async () => {
      const [other, issuer] = [await TestAuthority.create(), await ca.intermediate()];
      const [below, namesake] = [await issuer.intermediate(), await other.intermediate({ commonName: 'Twin' })];
      const twin = await ca.intermediate({ commonName: 'Twin' });
      const copied = async (name: string, of: TestAuthority, ...chain: readonly TestAuthority[]) => {
        const { certFile, keyFile } = await of.settings('a');
        const certificates = joined(`${name}.pem`, certFile, ...chain.map(({ caFile }) => caFile));
        return { ...tlsDefaults, caFile: ca.caFile, certFile: certificates, keyFile: joined(`${name}.key`, keyFile) };
      };
      mkdirSync(path('both'));
      for (const [at, one] of [ca, other].entries()) joined(`both/${at}.pem`, one.caFile);
      const [foreign, bare] = [await copied('foreign', other), await copied('bare', issuer)];
      Object.assign(cases, {
        'of the CA': await copied('own', ca),
        'of the second CA in ca_file': { ...foreign, caFile: joined('both.pem', ca.caFile, other.caFile) },
        'of the second CA in ca_path': { ...foreign, caFile: '', caPath: path('both') },
        'with its intermediates in any order': await copied('deep', below, issuer, below),
        'of an intermediate in ca_file': { ...bare, caFile: joined('issuer.pem', issuer.caFile) },
        'of another CA': foreign,
        'that brings its own root': await copied('rooted', other, other),
        'without its intermediate': bare,
        'of a namesake of the CA': { ...(await copied('named', namesake)), caFile: joined('twin.pem', twin.caFile) },
      });
      for (const one of [other, issuer, below, namesake, twin]) one.remove();
    });

    test.each([
      'of the CA',
      'of the second CA in ca_file',
      'of the second CA in ca_path',
      'with its intermediates in any order',
      'of an intermediate in ca_file',
    ])('%s is accepted', (name) => {
      new AgentSecurity(serverWith(cases['of the CA']), logger).reload(serverWith(cases[name]));
      expect(messages()).not.toContain('the certificate is not trusted');
    });

    test.each(['of another CA', 'that brings its own root', 'without its intermediate', 'of a namesake of the CA'])(
      '%s is refused by a reload, but stops neither a start nor later reloads',
      (name) => {
        const [good, bad] = [serverWith(cases['of the CA']), serverWith(cases[name])];
        expect(() => new AgentSecurity(good, logger).reload(bad)).toThrow(/not signed by a CA in ca_file .*issued by/);
        new AgentSecurity({ ...good, mode: 'client' }, logger).reload(bad);
        expect(messages()).not.toContain('the certificate is not trusted');
        new AgentSecurity(bad, logger).reload(bad);
        expect(messages().filter((one) => one === 'the certificate is not trusted')).toHaveLength(2);
      },
    );
  });

  test('a CA that expires soon has a warning and a metric, as the certificate has', async () => {
    const issuer = await ca.intermediate({ commonName: 'Old CA' });
    const settings = await issuer.settings('a', { notAfter: new Date(Date.now() + 100 * DAY_MS) });
    const metrics = new Metrics();
    certificateMetric(metrics, new AgentSecurity({ tls: tlsOf(settings), ...NONE }, logger));
    issuer.remove();
    expect(messages()).toEqual(['the certificate expires soon']);
    expect(
      (await metrics.readOne('tribune_launcher_certificate_source_expiry_timestamp_seconds'))?.values,
    ).toMatchObject([
      { labels: { protocol: 'internal_rpc', source: 'cert_file', subject: 'CN=a' } },
      { labels: { protocol: 'internal_rpc', source: 'ca_file', subject: 'CN=Old CA' } },
    ]);
  });

  test('failed handshakes are logged at intervals, and explain for a while why the agent is not ready', async () => {
    const clock = new SimClock();
    const tls = tlsOf(await ca.settings('a'));
    const security = new AgentSecurity({ tls, ...NONE, telemetry: { expiryWarnings: undefined } }, logger, clock);
    for (const peer of ['10.0.0.1', '10.0.0.2'])
      (security.internalRpc as TransportSecurity).reportFailure({ refused: 'own', peer, reason: 'it has expired' });
    expect(messages()).toEqual(['TLS handshake failed']);
    const unready = { ready: false, reason: 'no leader' } as const;
    expect(security.explain(unready)).toEqual({ ready: false, reason: 'no leader; TLS with 10.0.0.2: it has expired' });
    expect(security.explain({ ready: true })).toEqual({ ready: true });
    clock.advance(180_000);
    expect(security.explain(unready)).toEqual(unready);
  });

  test('the log tells of certificates that expire soon, and of changes that need a restart', async () => {
    const settings = await ca.settings('a');
    const security = new AgentSecurity({ tls: tlsOf(settings), ...NONE }, logger);
    expect(messages()).toEqual(['the certificate expires soon']);
    await ca.write('a', { notAfter: new Date(Date.now() - 1_000) });
    security.reload({ tls: tlsOf({ ...settings, verifyOutgoing: true }), ...NONE });
    security.reload({ tls: tlsOf(tlsDefaults), ...NONE });
    expect(messages().slice(1)).toEqual(['the certificate has expired', 'to switch TLS on or off needs a restart']);
  });
});
