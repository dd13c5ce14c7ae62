import { generateKeyPairSync } from 'node:crypto';
import { fileErrorText } from './file-error';
import { withoutPrivateKeys } from './private-keys';

const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
const pem = (type: 'pkcs8' | 'sec1') => privateKey.export({ type, format: 'pem' }).toString().trim();

test.each([
  ['age', `AGE-SECRET-KEY-1${'QPZRY9X8GF'.repeat(6)}`],
  ['age in lower case', `age-secret-key-1${'qpzry9x8gf'.repeat(6)}`],
  ['PKCS #8', pem('pkcs8')],
  ['SEC 1 with CRLF', pem('sec1').replaceAll('\n', '\r\n')],
  ['quoted PEM', JSON.stringify(pem('pkcs8')).slice(1, -1)],
])('an error does not repeat a key in place of a file name: %s', (_, key) => {
  expect(fileErrorText('open', key, new Error(`too long: '${key}'`))).toBe(
    "open <private key>: too long: '<private key>'",
  );
});

test('a key that was cut off is removed, and the description of a format stays', () => {
  expect(withoutPrivateKeys(`bad flag: ${pem('pkcs8').slice(0, 80)}`)).toBe('bad flag: <private key>');
  const advice = 'it begins with AGE-SECRET-KEY-1... or with -----BEGIN PRIVATE KEY-----.';
  expect(withoutPrivateKeys(advice)).toBe(advice);
});
