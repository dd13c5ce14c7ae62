import { spawnSync } from 'node:child_process';
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { systemClock, systemRandom, type Clock } from '@tribune/platform';
import { skipUnless } from '@tribune/testkit';
import { createAuthority } from './root';
import { tryAuthority } from './trial';

const CLUSTER = '11111111-2222-3333-4444-555555555555';
const clock: Clock = { ...systemClock, wallMs: () => Date.UTC(2026, 0, 2, 3, 4, 5) };
const create = (config = {}) =>
  createAuthority({ provider: 'consul', config, generation: 0 }, CLUSTER, { clock, random: systemRandom });

describe('a new root certificate', () => {
  test('is a self-signed certificate authority for the trust domain', async () => {
    const { certificate, privateKey } = (await create()).authority;
    const parsed = new X509Certificate(certificate);
    expect(parsed.ca).toBe(true);
    expect(parsed.verify(parsed.publicKey)).toBe(true);
    expect(parsed.checkIssued(parsed)).toBe(true);
    expect(parsed.checkPrivateKey(createPrivateKey(privateKey))).toBe(true);
    expect(parsed.subjectAltName).toBe(`URI:spiffe://${CLUSTER}.consul`);
    expect(parsed.subject).toMatch(/^CN=pri-[0-9a-z]{1,8}\.consul\.ca\.11111111\.consul$/);
    expect(parsed.publicKey.asymmetricKeyDetails).toEqual({ namedCurve: 'prime256v1' });
  });

  test("has the fields of Consul's API", async () => {
    const { authority, root } = await create();
    expect(root).toMatchObject({
      name: 'Consul CA Primary Cert',
      serialNumber: '1',
      clusterId: CLUSTER,
      notBefore: '2026-01-02T03:04:05Z',
      notAfter: '2035-12-31T03:04:05Z',
      certificate: authority.certificate,
      isActive: true,
      keyType: 'ec',
      keyBits: 256,
    });
    expect(root.id).toMatch(/^([0-9a-f]{2}:){19}[0-9a-f]{2}$/);
    expect(root.signingKeyId).toMatch(/^([0-9a-f]{2}:){31}[0-9a-f]{2}$/);
    expect(JSON.stringify(root)).not.toContain('PRIVATE');
  });

  test.each([
    ['ec', 224],
    ['ec', 384],
    ['ec', 521],
    ['rsa', 2048],
  ])('supports a key of type %s with %d bits', async (keyType, keyBits) => {
    const { root } = await create({ PrivateKeyType: keyType, PrivateKeyBits: keyBits, RootCertTTL: '350400h' });
    const parsed = new X509Certificate(root.certificate);
    expect(parsed.verify(parsed.publicKey)).toBe(true);
    expect(root).toMatchObject({ keyType, keyBits, notAfter: '2065-12-23T03:04:05Z' });
  });

  test('uses a configured key', async () => {
    const given = await create();
    const { privateKey: PrivateKey, certificate: RootCert } = given.authority;
    expect(await create({ PrivateKey, RootCert })).toEqual(given);
    const renewed = new X509Certificate((await create({ PrivateKey })).root.certificate);
    expect(renewed.checkPrivateKey(createPrivateKey(PrivateKey))).toBe(true);
    expect(renewed.fingerprint).not.toBe(new X509Certificate(RootCert).fingerprint);
  });
});

const hasOpenssl = String(spawnSync('openssl', ['version']).stdout).startsWith('OpenSSL 3');

skipUnless(hasOpenssl, 'OpenSSL 3').test(
  'a root whose leaves only Go accepts fails the trial, but keeps working where it is configured',
  async () => {
    const line = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout - -subj /CN=root -addext nameConstraints=permitted;URI:consul`;
    const [PrivateKey, RootCert] = String(spawnSync('openssl', line.split(' ')).stdout).split(/(?=-----BEGIN)/);
    const given = { provider: 'consul', config: { PrivateKey, RootCert }, generation: 0 };
    const ports = { clock: systemClock, random: systemRandom };
    await expect(tryAuthority(given, CLUSTER, ports)).rejects.toThrow('must permit the URI domain');
    expect((await createAuthority(given, CLUSTER, ports)).root.certificate.trim()).toBe(RootCert.trim());
  },
);
