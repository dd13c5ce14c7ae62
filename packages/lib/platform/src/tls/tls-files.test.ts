import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { TestAuthority } from '../../../formats/src/testing/test-authority';
import { readTlsFiles } from './tls-files';
import { tlsDefaults } from './tls-settings';

const NAME = 'server.dc1.consul';

describe('the files of a protocol', () => {
  let ca: TestAuthority;
  beforeAll(async () => {
    ca = await TestAuthority.create();
    await ca.write(NAME);
    await ca.write('other');
  });
  afterAll(() => ca.remove());

  test('a folder of authorities is read with its subfolders', () => {
    const folder = join(ca.folder, 'authorities');
    mkdirSync(join(folder, 'more'), { recursive: true });
    for (const file of ['a.pem', 'more/b.pem']) writeFileSync(join(folder, file), ca.issuer.certificate);
    expect(readTlsFiles('https', { ...tlsDefaults, caPath: folder }).authorities).toHaveLength(2);
  });

  test('a certificate without a key counts as none, as in Consul', () => {
    expect(readTlsFiles('https', { ...tlsDefaults, certFile: ca.certFile(NAME) }).keyPair).toBeUndefined();
  });

  test.each<[string, () => object, RegExp]>([
    [
      'a key of another certificate',
      () => ({ keyFile: ca.keyFile('other') }),
      /private key .*other-key.pem does not belong/,
    ],
    ['a missing file', () => ({ caFile: '/missing.pem' }), /^tls\.grpc: ca_file: open \/missing\.pem: no such file/],
    ['a key in place of a certificate', () => ({ certFile: ca.keyFile(NAME) }), /cert_file .* is no certificate/],
    ['an empty folder', () => ({ caFile: '', caPath: mkdirIn(ca, 'empty') }), /ca_path .*empty contains no files/],
    [
      'no authority to verify clients with',
      () => ({ caFile: '', verifyIncoming: true }),
      /verify_incoming needs certificate auth/,
    ],
    [
      'no certificate to listen with',
      () => ({ certFile: '', verifyIncoming: true }),
      /verify_incoming needs a certificate/,
    ],
    [
      'no authority to verify servers with',
      () => ({ caFile: '', verifyOutgoing: true }),
      /verify_outgoing needs certificate auth/,
    ],
  ])('%s is refused', (_, changed, message) => {
    const settings = { ...tlsDefaults, caFile: ca.caFile, certFile: ca.certFile(NAME), keyFile: ca.keyFile(NAME) };
    expect(() => readTlsFiles('grpc', { ...settings, ...changed() })).toThrow(message);
  });
});

function mkdirIn({ folder }: TestAuthority, name: string): string {
  const path = join(folder, name);
  mkdirSync(path);
  return path;
}
