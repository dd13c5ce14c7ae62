import { generateKeyPairSync } from 'node:crypto';
import { problemOf } from '../testing/problem';

const rsaKey = (modulusLength: number): string =>
  generateKeyPairSync('rsa', { modulusLength }).privateKey.export({ type: 'pkcs1', format: 'pem' }) as string;

const block = (label: string, content: string): string =>
  `-----BEGIN ${label}-----\n${Buffer.from(content).toString('base64')}\n-----END ${label}-----\n`;

test.each([
  ['a short key', { PrivateKey: rsaKey(1024) }, 'key length must be at least 2048 bits'],
  ['a broken RSA key', { PrivateKey: block('RSA PRIVATE KEY', 'x') }, 'x509: failed to parse private key'],
  [
    'a broken certificate',
    { PrivateKey: block('PRIVATE KEY', 'x'), Certificate: block('CERTIFICATE', 'x') },
    'failed to parse certificate: x509: malformed certificate',
  ],
])('%s is refused', (_title, given, problem) => {
  expect(problemOf({ Kind: 'inline-certificate', Name: 'web', ...given })).toBe(problem);
});
