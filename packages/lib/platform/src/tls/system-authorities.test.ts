import { rootCertificates } from 'node:tls';
import { onLinux } from '../../../../dev/testkit/src/skipping';
import { TestAuthority } from '../../../formats/src/testing/test-authority';
import { systemAuthorities, systemAuthorityWarnings } from './system-authorities';

let bundle, directory, own;
beforeAll(async () => ([bundle, directory, own] = await Promise.all([1, 2, 3].map(() => TestAuthority.create()))));
afterAll(() => [bundle, directory, own].forEach((one) => one.remove()));

const pems = (...authorities) => authorities.map(({ issuer }) => issuer.certificate.trim());
const found = (env) =>
  systemAuthorities(env, { bundles: ['/none', bundle.caFile], directories: [directory.folder, '/none'] });

onLinux('no further store').test(
  "the system's bundle and directories count, and the variables replace them as in Go",
  () => {
    expect(found({})).toEqual(pems(bundle, directory));
    expect(found({ SSL_CERT_FILE: own.caFile })).toEqual(pems(own, directory));
    expect(found({ SSL_CERT_DIR: `/none:${own.folder}` })).toEqual(pems(bundle, own));
    expect(found({ NODE_EXTRA_CA_CERTS: own.caFile })).toEqual(pems(bundle, own, directory));
  },
);

onLinux('no further store').test("a machine without a bundle has Node's authorities", () => {
  const all = systemAuthorities({ SSL_CERT_FILE: own.caFile }, { bundles: [], directories: [] });
  expect(all).toEqual([...new Set(rootCertificates), ...pems(own)]);
});

test('a variable that points at nothing is named', () => {
  const ofVariables = (env) => systemAuthorityWarnings(env).filter((warning) => warning.startsWith('SSL_'));
  expect(ofVariables({ SSL_CERT_FILE: own.caFile, SSL_CERT_DIR: own.folder })).toEqual([]);
  expect(ofVariables({ SSL_CERT_FILE: __dirname + '/trust.ts', SSL_CERT_DIR: '/none' })).toEqual([
    expect.stringMatching(/^SSL_CERT_FILE: .* contains no certificate$/),
    'SSL_CERT_DIR: open /none: no such file or directory',
  ]);
});
