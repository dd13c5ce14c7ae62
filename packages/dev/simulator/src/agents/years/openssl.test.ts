import { issue, newPrivateKey, selfSign, type CertificateContent } from '@tribune/formats/x509';
import { opensslProblem } from './openssl';

type Content = Partial<CertificateContent>;

const VALID = { serialNumber: '01', notBefore: new Date(0), notAfter: new Date(9_000) };
const AUTHORITY = { ...VALID, isAuthority: true };

test.each<[string | undefined, Content, Content]>([
  [undefined, {}, {}],
  ['certificate has expired', { notAfter: new Date(4_000) }, {}],
  ['certificate has expired', {}, { notAfter: new Date(4_000) }],
  ['path length constraint exceeded', { pathLength: 0 }, {}],
  ['permitted subtree violation', {}, { permittedDomains: ['other.example'] }],
])('the verdict is %j with the root %j and the intermediate %j', async (verdict, ofRoot, ofIntermediate) => {
  const [rootKey, privateKey] = [newPrivateKey(), newPrivateKey()];
  const root = await selfSign({ ...AUTHORITY, commonName: 'root', ...ofRoot }, rootKey);
  const content = { ...AUTHORITY, commonName: 'intermediate', ...ofIntermediate };
  const certificate = await issue(content, privateKey, { certificate: root, privateKey: rootKey });
  const leaf = await issue({ ...VALID, dnsNames: ['web.example'] }, newPrivateKey(), { certificate, privateKey });
  expect(opensslProblem(leaf + certificate, root, 5_000)).toBe(verdict);
});
