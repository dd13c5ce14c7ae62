import { createPrivateKey, generateKeyPairSync, X509Certificate } from 'node:crypto';
import { newPrivateKey } from '@tribune/platform';
import type { CertificateContent } from './content';
import { crossSign, issue, selfSign, subjectKeyIdOf } from './issue';

const content: CertificateContent = {
  commonName: 'Test',
  serialNumber: '7f',
  notBefore: new Date('2026-01-02T03:04:05Z'),
  notAfter: new Date('2062-01-02T03:04:05Z'),
};
const curve = (namedCurve: string): string =>
  generateKeyPairSync('ec', {
    namedCurve,
    publicKeyEncoding: { type: 'spki', format: 'pem' },
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
  }).privateKey;
const rsa = (): string =>
  generateKeyPairSync('rsa', {
    modulusLength: 2048,
    publicKeyEncoding: { type: 'spki', format: 'pem' },
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
  }).privateKey;

test.each([
  ['P-224', () => curve('secp224r1')],
  ['P-256', newPrivateKey],
  ['P-384', () => curve('secp384r1')],
  ['P-521', () => curve('secp521r1')],
  ['RSA', rsa],
])('an authority with a key of type %s issues certificates', async (_, newKey) => {
  const privateKey = newKey();
  const authority = await selfSign({ ...content, isAuthority: true }, privateKey);
  const root = new X509Certificate(authority);
  expect(root.ca).toBe(true);
  expect(root.verify(root.publicKey) && root.checkPrivateKey(createPrivateKey(privateKey))).toBe(true);
  expect([root.subject, root.serialNumber]).toEqual(['CN=Test', '7F']);
  const names = { dnsNames: ['a.example'], ipAddresses: ['10.0.0.1', '::1', 'no address'], uris: ['spiffe://x/y'] };
  const leaf = new X509Certificate(
    await issue({ ...content, ...names, commonName: undefined, serialNumber: 'ff' }, newPrivateKey(), {
      certificate: authority,
      privateKey,
    }),
  );
  expect(leaf.checkIssued(root) && leaf.verify(root.publicKey)).toBe(true);
  expect(leaf.ca).toBe(false);
  expect(leaf.subjectAltName).toBe('DNS:a.example, IP Address:10.0.0.1, IP Address:0:0:0:0:0:0:0:1, URI:spiffe://x/y');
  expect([new Date(leaf.validTo), leaf.serialNumber]).toEqual([content.notAfter, 'FF']);
});

test('a cross-signed authority is trusted by who trusts only the other one', async () => {
  const [oldKey, newKey] = [newPrivateKey(), curve('secp384r1')];
  const oldRoot = await selfSign({ ...content, commonName: 'Old', isAuthority: true }, oldKey);
  const newRoot = await selfSign({ ...content, commonName: 'New', uris: ['spiffe://x'], isAuthority: true }, newKey);
  const between = await crossSign(newRoot, content, { certificate: oldRoot, privateKey: oldKey });
  const leaf = await issue(content, newPrivateKey(), { certificate: newRoot, privateKey: newKey });
  const [parsed, issuer] = [new X509Certificate(between), new X509Certificate(oldRoot)];
  expect(parsed.checkIssued(issuer) && parsed.verify(issuer.publicKey) && parsed.ca).toBe(true);
  expect(new X509Certificate(leaf).checkIssued(parsed)).toBe(true);
  expect([parsed.subject, parsed.subjectAltName]).toEqual(['CN=New', 'URI:spiffe://x']);
  expect(subjectKeyIdOf(between)).toBe(subjectKeyIdOf(newRoot));
  expect(subjectKeyIdOf(between)).toMatch(/^([0-9a-f]{2}:){31}[0-9a-f]{2}$/);
});
