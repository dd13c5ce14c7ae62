import { tlsDefaults, type TlsSettings } from '@tribune/platform';
import { TestAuthority } from '@tribune/platform/testing';
import { RecordingLogger } from '@tribune/testkit';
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

  test('the log tells of certificates that expire soon, and of changes that need a restart', async () => {
    const settings = await ca.settings('a');
    const security = new AgentSecurity({ tls: tlsOf(settings), ...NONE }, logger);
    expect(messages()).toEqual(['the certificate expires soon']);
    await ca.write('a', { notAfter: new Date(Date.now() - 1_000) });
    security.reload({ tls: tlsOf({ ...settings, verifyOutgoing: true }), ...NONE });
    expect(messages().slice(1)).toEqual([
      'to switch TLS or its checks on or off needs a restart',
      'the certificate has expired',
    ]);
  });
});
